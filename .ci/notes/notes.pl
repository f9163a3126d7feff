# Stores notes in a file. Unless FIXED is set, it acknowledges a note that is still in its buffer.
use strict;
use IO::Socket::INET;

$SIG{PIPE} = "IGNORE";
open(my $file, "+>>", "/data/notes") or die $!;
seek($file, 0, 0);
my %notes = map { s/\n//r => 1 } <$file>;
$file->autoflush(1) if $ENV{FIXED};

my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 50, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
    my ($method, $path) = split(" ", <$client> // "") or next;
    while (<$client>) { last if /^\r?$/ }
    if ($method eq "PUT") {
        print $file "$path\n";
        $notes{$path} = 1;
    }
    print $client $notes{$path} ? "HTTP/1.0 200 OK\r\nContent-Length: 6\r\n\r\nstored" : "HTTP/1.0 404 Not Found\r\nContent-Length: 0\r\n\r\n";
}
