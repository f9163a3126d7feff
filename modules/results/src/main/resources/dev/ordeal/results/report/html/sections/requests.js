(body, data) => body.append(finding.requests(data))
