/** Shell snippets with their output. Each ends with status 0 unless it gives another. */
export const SHELL_SNIPPETS = [
  ['set -e; f() { false; echo inside; }; if f; then echo tested; fi', 'inside\ntested\n'],
  ['set -e; echo before; false; echo after', 'before\n', 1],
  ['exec echo one; echo two', 'one\n'],
  ['timeout 0.1 sleep 5; echo $?', '124\n'],
  ['trap "echo bye" EXIT; echo hi; exit 3', 'hi\nbye\n', 3],
  ['v="a  b"; printf "[%s]" $v "$v"; echo', '[a][b][a  b]\n'],
  [`name=cache-2; echo $((\${name##*-} + 1)) \${unset:-default}`, '3 default\n'],
  ['x=1; (x=2); echo 3 | read x; echo $x', '1\n'],
  ['printf "a 1\\nb 2\\n" | while read -r k v; do echo "$v$k"; done', '1a\n2b\n'],
  ['port=7; cat <<END | sed "s/7/8/"\nport $port\nEND', 'port 8\n'],
  ['export A=1; B=2; sh -c \'echo "$A-$B"\'', '1-\n'],
  ['f=$(mktemp); echo a > $f; echo b >> $f; sed -i s/a/c/ $f; cat $f; rm $f', 'c\nb\n'],
  ['(exit 4) & wait $!; echo $?', '4\n'],
  ['(sleep 0.1; echo job) & wait; echo after', 'job\nafter\n'],
  ['sleep 5 & kill $!; wait $!; echo $?', '143\n'],
  ['i=0; while true; do i=$((i+1)); [ $i -ge 25 ] && break; done; echo $i', '25\n'],
  ['echo role:master | cut -d: -f2 | tr a-z A-Z | awk "{ print \\$1 }"', 'MASTER\n'],
  ['cat /no/such/file; echo $?', '1\n'],
];

/** `$AT` has the options that lead to a Sentinel, which monitors `main`. */
export const CLI_SNIPPETS = [
  ['redis-cli $AT ping', 'PONG\n'],
  ['redis-cli $AT sentinel get-master-addr-by-name main | wc -l', '2\n'],
  ['redis-cli $AT -d , -D ";" -r 2 role; echo', 'sentinel,main;sentinel,main;\n'],
  ['redis-cli $AT --csv role', '"sentinel","main"\n'],
  ['redis-cli $AT sentinel master other', 'ERR No such master with that name\n\n'],
  ['redis-cli $AT -e sentinel master other', '', 1],
  ['printf "2 ping\\nping \'a\\nping b\\n" | redis-cli $AT', 'PONG\nPONG\nInvalid argument(s)\nb\n'],
  ['printf text | redis-cli $AT -x ping', 'text\n'],
  ['redis-cli -p 1 ping 2>&1', 'Could not connect to Redis at 127.0.0.1:1: Connection refused\n', 1],
  ['echo ping | redis-cli -p 1', ''],
  ['redis-cli -p 1 --bogus ping 2>&1', "Unrecognized option or bad number of args for: '--bogus'\n", 1],
  ['timeout 0.3 redis-cli $AT subscribe none', 'subscribe\nnone\n1\n', 124],
  ['printf "a\\nb\\n" | while read -r x; do redis-cli $AT ping $x; done', 'a\nb\n'],
];
