(body, data, page) => {
  const { run: { steps }, el, span, chart } = page;
  if (!steps.p50.some((v) => v !== null)) {
    body.append(el("p", { class: "hint" }, "No operation succeeded, so there is no latency."));
    return;
  }
  const { widthNanos } = steps;
  const series = (values) => values.map((y, i) => ({ x: (i + 0.5) * widthNanos, y }));
  chart(body, "Latency", [
    { label: "median (p50)", points: series(steps.p50), ink: "ok", dash: [], width: 2 },
    { label: "p95", points: series(steps.p95), ink: "pause", dash: [7, 3], width: 1.5 },
    { label: "p99", points: series(steps.p99), ink: "failed", dash: [2, 3], width: 1.5 },
    { label: "slowest", points: series(steps.max), ink: "violated", dash: null, width: 0 },
  ], "logarithmic", span, "logarithmic scale, in steps of " + span(widthNanos));
}
