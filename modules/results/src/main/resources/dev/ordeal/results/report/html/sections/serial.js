(body, data, { el, table }) => {
  for (const finding of data) body.append(table(finding.caption, finding.heads, finding.rows), el("p", {}, finding.advice));
}
