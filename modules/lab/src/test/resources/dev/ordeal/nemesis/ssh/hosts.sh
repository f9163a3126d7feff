#!/bin/sh
# Makes three hosts with Debian's sshd, in namespaces of their own, and then runs the shell commands on its input. The kernel removes
# everything when that input ends. It needs root, and changes nothing outside of those namespaces and DIRECTORY.
#
#   hosts.sh DIRECTORY [HIDDEN...]
#
# DIRECTORY has the keys `client` and `server`. The hosts see this machine's programs, but not the HIDDEN directories, /tmp or any home.
# The commands run on the switch between the hosts, 192.168.77.254, where `on HOST COMMAND...` runs one on a host.
#
#   a  192.168.77.1  login as root; a firewall with legacy iptables
#   b  192.168.77.2  login as tester, with sudo and a banner; a firewall with nftables; strict rp_filter; a queue on its device
#   c  192.168.77.3  login as tester; another monotonic clock; a service on the first port of Ordeal's tunnel
#
# Each host also has a service on etcd's port 2379.
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin

make_firewall() {
  $1 -P INPUT DROP
  $1 -A INPUT -i lo -j ACCEPT
  $1 -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT
  $1 -A INPUT -p tcp -m multiport --dports 22,2379 -j ACCEPT
}

make_users() {
  grep -v '^tester:' /etc/passwd > /run/passwd
  echo 'tester:x:4711:4711::/home/tester:/bin/bash' >> /run/passwd
  printf '%s\n' root:x:0: nogroup:x:65534: tester:x:4711: > /run/group
  printf '%s:*:19000::::::\n' root tester > /run/shadow
  printf '%s\n' 'Defaults env_reset' 'tester ALL=(ALL) NOPASSWD: ALL' > /run/sudoers
  echo "127.0.0.1 localhost $name" > /run/hosts
  chmod 440 /run/sudoers
  for file in passwd group shadow sudoers hosts; do mount --bind "/run/$file" "/etc/$file"; done
  install -d -o 4711 -g 4711 /home/tester
}

be_host() {
  name=$1 number=$2 directory=$3
  shift 3
  until ip link show eth0 > /dev/null 2>&1; do sleep 0.02; done
  hostname "$name"
  ip link set lo up
  ip address add "192.168.77.$number/24" dev eth0
  ip link set eth0 up
  mount -t tmpfs -o mode=755 none /run
  mkdir /run/sshd
  cp "$directory/server" "$directory/client.pub" /run
  cd /
  for hidden in "$@" /root /home; do [ ! -d "$hidden" ] || mount -t tmpfs -o mode=755 none "$hidden"; done
  for scratch in /tmp /var/tmp /dev/shm; do mount -t tmpfs none "$scratch"; done
  make_users
  case $name in
    a) make_firewall iptables-legacy ;;
    b)
      make_firewall iptables-nft
      echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter
      tc qdisc add dev eth0 root tbf rate 10gbit burst 1mb limit 10mb
      echo 'printf "Welcome to b.\nThis line has no end"; echo "Authorized use only." >&2' > /home/tester/.bashrc ;;
    c) perl -MIO::Socket::INET -e '$socket = IO::Socket::INET->new(Proto => "udp", LocalPort => 27600); sleep' & ;;
  esac
  perl -MIO::Socket::INET -e '$listener = IO::Socket::INET->new(LocalPort => 2379, Listen => 99);
    $SIG{PIPE} = "IGNORE"; while ($client = $listener->accept) { print $client "here\n"; close $client }' &
  /usr/sbin/sshd -f /dev/null -h /run/server -o "ListenAddress=192.168.77.$number" -o AuthorizedKeysFile=/run/client.pub \
    -o StrictModes=no -o AllowTcpForwarding=no -o MaxSessions=1 -o MaxStartups=100 -E /run/sshd.log
  # As the first process of the host, this shell reaps orphans.
  while :; do sleep 3600; done
}

be_switch() {
  directory=$1
  mount -t tmpfs none /run
  ip link set lo up
  ip link add switch type bridge
  ip address add 192.168.77.254/24 dev switch
  ip link set switch up
  number=0
  for name in a b c; do
    number=$((number + 1)) clock=
    [ $name != c ] || clock='--time --monotonic 86400'
    # shellcheck disable=SC2086 # The options are separate words.
    unshare --net --uts --pid --mount-proc --fork $clock sh "$0" --host $name $number "$@" < /dev/null &
    until first=$(pgrep -P $!); do sleep 0.02; done
    echo "$first" > "/run/$name.pid"
    ip link add "to-$name" type veth peer name eth0 netns "$first"
    ip link set "to-$name" master switch up
  done
  for name in a b c; do
    until on $name test -s /run/sshd.pid; do kill -0 "$(cat "/run/$name.pid")"; sleep 0.02; done
  done
  set +e
  while read -r command; do
    eval "$command" < /dev/null 2>&1
    printf '\nend of command %s\n' $?
  done
}

on() {
  target=$(cat "/run/$1.pid")
  shift
  nsenter --target "$target" --net --uts --pid --mount "$@"
}

case $1 in
  --host) shift; be_host "$@" ;;
  --switch) shift; be_switch "$@" ;;
  *)
    echo $$ > "$1/switch.pid"
    exec unshare --net --pid --mount-proc --fork --kill-child sh "$0" --switch "$@" ;;
esac
