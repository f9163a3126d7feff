(body, data) => {
  if (data.rows) document.querySelector(".banner").append(finding.rows(data.rows));
  body.append(finding.cause(data.cause, data.hasRoom));
}
