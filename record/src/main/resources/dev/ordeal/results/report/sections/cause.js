(body, data, { el }) => {
  const withCode = (sentence) => sentence.split(/`([^`]*)`/).map((part, i) => (i % 2 ? el("code", {}, part) : part));
  body.append(...data.observations.map((sentence) => el("p", { class: "observation" }, withCode(sentence))), el("p", {}, el("b", {}, data.lead)));
  if (data.faults.length) body.append(el("ul", {}, data.faults.map((sentence) => el("li", {}, sentence))));
}
