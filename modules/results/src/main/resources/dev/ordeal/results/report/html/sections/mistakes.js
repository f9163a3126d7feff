(body, { rows }, { el, table }) => {
  body.append(
    el(
      "p",
      {},
      "An opportunity is a place in the record at which a system with this mistake would have given itself away.",
    ),
    table(
      null,
      ["Mistake", "In this run"],
      rows.map(({ sign, mistake, result }) => [`${sign} ${mistake}`, result]),
    ),
  );
}
