(body, data, page) => {
  const { run, count, unit, span, chart } = page;
  const { widthNanos } = run.steps, perSecond = unit[1] === 1e9;
  const series = (counts) => counts.map((n, i) => ({ x: (i + 0.5) * widthNanos, y: perSecond ? n * 1e9 / widthNanos : n }));
  chart(body, "Throughput", [
    { label: "ok", points: series(run.steps.ok), ink: "ok", dash: [], width: 2 },
    { label: "failed", points: series(run.steps.failed), ink: "failed", dash: [7, 3], width: 2 },
    { label: "unknown", points: series(run.steps.unknown), ink: "unknown", dash: [2, 3], width: 2 },
  ], "linear", (v) => count(Math.round(v * 100) / 100), (perSecond ? "per second, " : "") + "counted when called, in steps of " + span(widthNanos));
}
