(body, data, { el, table, at }) => {
  const share = (moment) => el("meter", { max: moment.runs, value: moment.bad, low: 0.5, high: 0.5, optimum: 0, style: "width: 100%; min-width: 5em", "aria-label": "share of violated runs" });
  body.append(el("p", {}, data.sentence + "."));
  if (!data.moments.length) return;
  body.append(
    table("The run went on from each moment with other randomness, and without new faults", ["From", "Violated", "Share"],
      data.moments.map((moment) => [at(moment.atNanos), moment.bad + " of " + moment.runs, share(moment)]), ["time", "number"]));
  if (data.events.length) {
    body.append(el("details", {}, el("summary", {}, "The faults and the rarest events where the share jumps"), table(null, ["Time", "Node", "Event"],
      data.events.map((event) => [at(event.atNanos), event.node, event.text]), ["time"])));
  }
}
