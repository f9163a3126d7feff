(body, data, { el }) =>
  body.append(el("details", {}, el("summary", {}, "The same report as plain text, to paste into a ticket"), el("pre", {}, data)))
