(body, data, page) => {
  const { el, pairs } = page;
  if (data.command) {
    body.append(el("p", { class: "hint" }, "This repeats the plan of the run: the same operations and faults at the same times. On real machines the results may differ."), blocks.command(data.command));
  }
  body.append(pairs(Object.entries(data.facts)));
}
