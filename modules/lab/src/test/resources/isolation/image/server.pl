# Appends a line to each file among its arguments for every request, and answers with what it sees of its container.
use strict;
use IO::Socket::INET;

my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 50, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
    my $request = <$client> or next;
    while (<$client>) { last if /^\r?$/ }
    my $body = "";
    if ($ENV{PEER}) {
        my $peer = IO::Socket::INET->new("$ENV{PEER}:8000") or next;
        print $peer "GET /peer HTTP/1.0\r\n\r\n";
        1 while <$peer>;
        open(my $uploads, "<", "/files/uploads/log") or die $!;
        $body = join(" ", "uploads:", map({ s/\s+$//r } (<$uploads>)[0, 1]), "owner:", (stat "/files/log")[4], $ENV{LITERAL},
            $client->sockhost eq $ENV{OWN_ADDRESS} ? "at its address" : "elsewhere");
    }
    for my $name (@ARGV) {
        open(my $file, ">>", $name) or die "$name: $!";
        print $file $ENV{PEER} ? "app\n" : "peer\n";
    }
    print $client "HTTP/1.0 200 OK\r\nContent-Length: ", length($body), "\r\n\r\n", $body;
}
