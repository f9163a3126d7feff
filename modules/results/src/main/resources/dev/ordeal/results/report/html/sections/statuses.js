(body, { table: [head, ...rows], errors }, { el, table }) => {
  body.append(...errors.map((error) => el("p", { class: "notice" }, error)), table(null, head, rows));
}
