package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandLoginsTest {
    private static final String PASSWORD = "Zq7&x,K2!v9";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -u ann:PW http://db",
                "curl -fsSu 'ann:PW' http://db",
                "curl -s -uann:PW http://db",
                "curl --user \"ann:PW\" http://db",
                "curl --proxy-user ann@corp:PW http://db",
                "etcdctl --user=root:PW defrag",
                "etcdctl --user='root:PW' defrag",
                "etcdctl user add ann:PW",
                "sh -c 'mysql -h db -uroot -pPW -e select'",
                "mariadb-admin -p'PW' ping",
                "docker exec db redis-cli -p 6379 -a PW ping",
                "valkey-cli --pass PW ping",
                "mongosh --host db -u ann -p PW --eval x",
                "redis-cli -h db AUTH PW",
                "redis-cli auth ann PW",
                "redis-cli AUTH PW 2>&1",
                "ab -n 9 -A ann:PW http://db/",
                "lftp -u ann,PW db",
                "nats-server --auth PW",
                "consul kv get -token PW a",
                "rpk topic list -X pass=PW",
                "htpasswd -cb users ann PW",
                "mc alias set local http://db:9000 minio PW",
                "mongosh --password PW",
                "cqlsh db -u ann -p PW",
                "sshpass -pPW ssh db",
                "docker login -u ann -p PW registry",
                "sqlcmd -S db -U sa -P PW",
                "ldapsearch -x -w PW",
                "http -a ann:PW db/x",
                "rabbitmqctl add_user ann PW",
                "openssl rsa -passin pass:PW",
                "sqlplus -s ann/PW@db",
                "addauth digest ann:PW",
                "migrate ann:PW@tcp(db:3306)/shop",
                "[\"curl\",\"-u\",\"ann:PW\",\"http://db\"]",
                "[\\\"redis-cli\\\", \\\"-a\\\", \\\"PW\\\"]",
                "['mysql', '-pPW', 'shop']",
                "[mongosh, -p, PW, shop]"
            })
    void aLoginIsMaskedInItsCommandAndFromThenOnEverywhere(String command) {
        Secrets secrets = new Secrets();
        assertThat(secrets.masked(command.replace("PW", PASSWORD)))
                .isEqualTo(command.replace("PW", "***"));

        secrets.addText(command.replace("PW", PASSWORD));
        assertThat(secrets.masked("refused " + PASSWORD)).isEqualTo("refused ***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker run --user 1000:1000 --name mysql -p3306:3306 mysql",
                "docker run --name mongo -p 27017:27017 mongo",
                "mysql -u root -p shop",
                "mysql -p\"$DB\" shop; mkdir -pv data",
                "mysqld -port=3306",
                "redis-cli -p 6379 ping",
                "redis-cli -u redis://db:6379",
                "mongosh -p --host db",
                "psql -U postgres -p 5432 --no-password shop",
                "curl -u ann:{login} http://db",
                "date -u +%H:%M",
                "redis-cli get author",
                "htpasswd -c users ann",
                "ls -a data"
            })
    void otherArgumentsStay(String command) {
        assertThat(new Secrets().masked(command)).isEqualTo(command);
    }

    @Test
    void aPasswordInAListOfWordsMayHaveSpaces() {
        Secrets secrets = new Secrets();
        secrets.addCommand(List.of("etcdctl", "--user=root:my open sesame", "defrag"));

        assertThat(secrets.masked("refused my open sesame")).isEqualTo("refused ***");
    }
}
