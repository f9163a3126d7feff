(body, { table: [head, ...rows], warnings }, { el, table }) => {
  body.append(...warnings.map((warning) => el("p", { class: "notice" }, warning)), table(null, head, rows));
}
