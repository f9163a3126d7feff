# Options for a request of the user $1, whose response gets the name $2.
options() { rm -f "$2.head"; : > "$2.body"; [ "$1" = nobody ] || echo "-b $1"; echo "-c $1 -gsS --max-time 60 -D $2.head -o $2.body"; }

# Sends a request with the method $2 to the URL $3, and follows up to $1 redirects as a browser does. The further arguments are for curl.
follow() (
  left=$1 method=$2 target=$3; shift 3
  while reply=$(curl -X "$method" --proto =http,https -w '%{http_code} %{redirect_url}' "$@" "$target") && [ "${reply#* }" ] && [ "$left" -gt 0 ]; do
    dropped='^$' option=
    case "$method $reply" in *' 303 '* | 'POST 30'[12]*) method=GET dropped='^(--data-raw|--form-string|-F|-H content-type:)' ;; esac
    [ "$(printf %s "$target" | cut -d / -f 1-3)" = "$(printf %s "${reply#* }" | cut -d / -f 1-3)" ] || dropped="$dropped|^(-u|-H (authorization|cookie):)"
    left=$((left - 1)) target=${reply#* }
    for word; do
      shift
      case $option$word in -H | -u | -F | --form-string | --data-raw) [ "$option" ] || { option=$word; continue; } ;; esac
      [ "$option" ] && printf '%s %s\n' "$option" "$word" | head -n 1 | grep -qiE -e "$dropped" || set -- "$@" ${option:+"$option"} "$word"
      option=
    done
  done
)

status() { awk '/^HTTP\// { code = $2 } END { print code }' "$1.head" 2> /dev/null; }

show() { printf '%s: HTTP %s %s\n' "$2" "$(status "$1")" "$(head -c 2000 "$1.body" | tr -d '\000-\037')"; }

# How a request has ended. The further arguments are texts that mean a refusal.
answer() {
  response=$1; shift
  case $(status "$response") in [23]??) ;; *) echo "HTTP $(status "$response")"; return ;; esac
  for refusal; do cat "$response.head" "$response.body" | tr -d ' \t\r\n' | grep -qF -e "$refusal" && { echo refused; return; }; done
  echo done
}

# Notes it if the request $1 has not got the answer $2 of the run, but $3.
expect() { [ "$2" = "$3" ] || echo "  $1: $3, but in the run: $2" >> unexpected; }

# Stores a value of a response as JSON, in the file $1.
keep() { cat > "$1"; grep -qv '^null$' "$1" || echo "A response lacks the value for $1." >&2; }

pointer() { jq -c --arg path "$2" 'reduce ($path | split("/")[1:][] | gsub("~1"; "/") | gsub("~0"; "~")) as $name (.; if type == "array" then .[$name | tonumber] else .[$name] end)' "$1.body"; }

header() { grep -i "^$2:" "$1.head" | sed 's/^[^:]*: *//' | tr -d '\r' | jq -sRc 'rtrimstr("\n")'; }

cookie() { awk -F '\t' -v name="$2" '$6 == name { print $7 }' "$1" | tail -n 1 | jq -Rc 'gsub("%(?<hex>[0-7][0-9A-Fa-f])"; .hex | ascii_downcase | explode | map(if . > 96 then . - 87 else . - 48 end) | [.[0] * 16 + .[1]] | implode)'; }

body() { jq -sRc . "$1.body"; }

match() { jq -c --arg pattern "$1" 'tostring | match($pattern).captures[0].string | gsub("&#(?<code>[0-9]+);"; [.code | tonumber] | implode) | gsub("&quot;"; "\"") | gsub("&amp;"; "&")'; }

text() { jq -j . "$1"; }

url() { jq -sRj @uri; }

link() { sed -E 's#^([a-z]+://[^/]*)?/?##'; }

escaped() { jq -sRj 'tojson[1:-1]'; }

digits() { grep -o '[0-9]*$' | tr -d '\n'; }

encoded() { base64 | tr -d '\n'; }

literal() { printf "'%s'" "$(case $SQL in *psql*) cat ;; *) sed 's/\\/\\\\/g' ;; esac | sed "s/'/''/g")"; }

sql() { (cd "$here" && $SQL "$1"); }

growth() { cat "$1" - | awk 'NR == 1 { before = $1 } END { printf "%+g\n", $1 - before }'; }

# The lines that the file $1 lacks, and those that only it has.
changes() { sort | diff "$1" - | sed -n "s/${n:-^$}/N/g; s/^> /+/p; s/^< /-/p" | sort | tr '\000-\037' ' '; }

# The values at the path $2 of a response, or the lengths of the lists there. Entries of other attempts are left out.
field() {
  case $(status "$1") in 2??) ;; *) echo "HTTP $(status "$1")"; return ;; esac
  jq -sRc --arg path "$2" --arg n "$n" '
    def own: [.[]?] | map(select(tostring | contains($n))) as $named | if $named == [] then . else $named end;
    reduce ($path | split("/")[1:][] | gsub("~1"; "/") | gsub("~0"; "~")) as $name ([. as $text | try fromjson catch $text];
      map(if $name == "*" or $name == "{id}" then own[] elif type == "array" then .[$name | tonumber] else .[$name]? end))
    | map(if type == "array" then own | length else . end) | sort' "$1.body" | sed "s/$n/N/g"
}

# Sends the two requests in both orders, and then at once until the result is like neither. With $1 = print, it only prints the results.
compare() {
  n=$((n + 1)); ab=$(attempt ab); n=$((n + 1)); again=$(attempt ab); n=$((n + 1)); ba=$(attempt ba)
  printf 'a, then b: %s\nb, then a: %s\n' "$ab" "$ba"
  [ ! -s unexpected ] || { echo 'One at a time, the requests are not answered as in the run, so the script cannot test them:'; sort -u unexpected; exit 2; }
  [ "$ab" = "$again" ] || set -- print
  round=0
  while [ "$round" -lt "${ATTEMPTS:-30}" ]; do
    n=$((n + 1)); result=$(attempt "$(printf '0.%03d' $((round % 6 * (round % 6) * 2)))"); round=$((round + 1))
    printf 'at once:   %s\n' "$result"
    [ "$1" != print ] && [ "${result%%;*}" = 'done and done' ] && [ "${result#*;}" != "${ab#*;}" ] && [ "${result#*;}" != "${ba#*;}" ] &&
      { echo "Reproduced in attempt $round."; exit 1; }
  done
  if [ "$1" = print ]; then echo 'The script cannot judge these results: compare them with the report.'; else echo "Not reproduced in $round attempts."; fi
}
