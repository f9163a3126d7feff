(body, data, { el }) => body.append(el("pre", {}, data.split(/(?<=\n)/).map((line) => el("span", {}, line))))
