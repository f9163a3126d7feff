(body, data) => {
  if (data.rows) document.querySelector(".banner").append(finding.rows(data.rows));
  if (data.cause.claim) body.previousElementSibling.textContent = "Tested cause";
  body.append(finding.cause(data.cause, data.hasRoom));
}
