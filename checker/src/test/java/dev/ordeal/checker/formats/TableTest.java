package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Histories;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tables as load generators and spreadsheets write them.
final class TableTest {
    @TempDir private Path directory;

    private List<String> read(String table) throws IOException {
        Path file = directory.resolve("table.csv");
        Files.writeString(file, table);
        return described(file);
    }

    private static List<String> described(Path file) {
        return Histories.read(file).operations().stream()
                .map(o ->
                        "%s %s %s %s %s %s"
                                .formatted(
                                        o.process(),
                                        o.f(),
                                        o.key(),
                                        o.argument() == null ? o.result() : o.argument(),
                                        o.outcome(),
                                        (o.returnedNanos() - o.invokedNanos()) / 1_000_000))
                .toList();
    }

    @Test
    void eachRowIsAnOperation() throws IOException {
        String table =
                """
                client,op,key,value,start_ms,end_ms
                1,put,k,"a, ""b""
                c",1,5
                2,get,k,[1],10,12
                """;
        List<String> expected =
                List.of("1 put k a, \"b\"\nc OK 4", "2 get k Value[value=[1]] OK 2");
        assertThat(read(table)).isEqualTo(expected);
        assertThat(read("\uFEFF" + table.replace("\n1,put", "\r\n1,put"))).isEqualTo(expected);
        Path wide = directory.resolve("wide.csv");
        Files.writeString(wide, "\uFEFF" + table, Charset.forName("UTF-16LE"));
        assertThat(described(wide)).isEqualTo(expected);
        assertThatThrownBy(() -> read(table + "\n3,get,k,1,,\n"))
                .hasMessageContaining("line 6: has no time of its call");
    }

    @Test
    void spreadsheetsHaveTitlesSemicolonsAndCommasInNumbers() throws IOException {
        assertThat(
                        read(
                                """
                                Run 7;;;;;
                                ;;;;;
                                client;op;key;value;start;end
                                1;put;a;x;0,1;0,25
                                """))
                .containsExactly("1 put a x OK 150");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"900;1.500", "900;1,500", "0,5;1.500", "1.250;1.500", "900\t1.500"})
    void aMarkThatMaySeparateThousandsIsNotGuessed(String times) {
        String separator = times.contains(";") ? ";" : "\t";
        String table =
                ("client;op;key;value;start_ms;end_ms\n1;put;a;0.5;" + times + "\n")
                        .replace(";", separator);

        assertThatThrownBy(() -> read(table))
                .hasMessageContainingAll(
                        "line 2", "may separate thousands or decimals", "save the file without");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"0.500;3.500", "0,5;3,500", "1.0000;4.0000", "1,5E+00;4,5", "5E+02;503"})
    void otherCellsShowWhichMarkIsTheDecimalOne(String times) throws IOException {
        assertThat(read("client;op;key;value;start_ms;end_ms\n1;put;a;x;" + times + "\n"))
                .containsExactly("1 put a x OK 3");
    }

    @ParameterizedTest
    @CsvSource({"5E+02, 500", "2.5e2, 250", "12e3, 12e3"})
    void aNumberMayHaveAnExponent(String cell, String value) throws IOException {
        assertThat(read("client,op,key,value,start_ms,end_ms\n1,put,k," + cell + ",1,5\n"))
                .containsExactly("1 put k " + value + " OK 4");
    }

    @Test
    void aQuotedNameMayContainTheSeparator() throws IOException {
        assertThat(read("client,\"note, long\",op,key,value,start_ms,end_ms\n1,n,put,k,v,1,5\n"))
                .containsExactly("1 put k v OK 4");
    }

    /// A store that pads its values with such bytes must not seem to return what was written.
    @Test
    void controlCharactersAroundACellBelongToIt() throws IOException {
        assertThat(read("client,op,key,value,start_ms,end_ms\n1,put,k, \033v\001 ,1,5\n"))
                .containsExactly("1 put k \033v\001 OK 4");
    }

    @Test
    void tabsSeparateEmptyCells() throws IOException {
        assertThat(read("client\top\tnote\tkey\tvalue\tstart_ms\tend_ms\n1\tput\t\tk\tv\t1\t5"))
                .containsExactly("1 put k v OK 4");
    }

    @Test
    void wrongQuotesAreRefusedWithTheirLine() {
        String table = "Run 7\nop,start,end,value\nput,1,2,\"a\nb\"\n\n";
        assertThatThrownBy(() -> read(table + "put,3,4,\"c\nput,5,6,d\n"))
                .hasMessageStartingWith("line 6: has a quote that is not closed");
        assertThatThrownBy(() -> read(table + "put,3,4,\"c\"d\n"))
                .hasMessageStartingWith("line 6: has a quote ");
        assertThatThrownBy(() -> read("op,start,end,value\nput,3,4,\"c\n"))
                .hasMessageStartingWith("line 2: has a quote ");
    }

    /// The format is recognized by the beginning of the file, which ends in a cell here.
    @Test
    void quotedCellsMayBeLong() throws IOException {
        String row = "put,1,2,\"" + "x".repeat(50_000) + "\"\n";
        assertThat(read("op,start,end,value\n" + row.repeat(3))).hasSize(3);
        String first = "put,1,2,\"" + "x".repeat(200_000) + "\"\n";
        assertThat(read("op,start,end,value\n" + first + row)).hasSize(2);
    }

    @Test
    void aRowMayBeAnEvent() throws IOException {
        assertThat(
                        read(
                                """
                                time,process,type,f,key,value
                                1000000,0,invoke,write,x,1
                                9000000,0,ok,write,x,1
                                """))
                .containsExactly("0 write x 1 OK 8");
    }

    @Test
    void jmeterHasItsOwnColumns() throws IOException {
        assertThat(
                        read(
                                """
                                timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,"key","value"
                                1700000000100,4,PUT,200,OK,Users 1-1,true,"a","1"
                                1700000000300,7,GET,404,Not Found,Users 1-2,true,"a",
                                """))
                .containsExactly(
                        "Users 1-1 put a 1 OK 4", "Users 1-2 get a Value[value=null] OK 7");
    }

    @Test
    void k6MeasuresRequestsWhenTheyEndAndKeepsTheirTags() throws IOException {
        String table =
                """
                metric_name,timestamp,metric_value,method,status,url,extra_tags,metadata
                http_reqs,%1$s,1.0,PUT,200,http://x/a,key=a&value=1,vu=1
                http_req_duration,%1$s,4.0,PUT,200,http://x/a,key=a&value=1,vu=1
                """;
        assertThat(read(table.formatted("1700000001250"))).containsExactly("1 put a 1 OK 4");
        assertThat(read(table.formatted("1700000001"))).containsExactly("1 put a 1 OK 1004");
    }

    @Test
    void aTableThatSaysNeitherWhatWasDoneNorWhenIsRefused() {
        assertThatThrownBy(() -> read("name,count,median\nput,5,7\n"))
                .hasMessageContaining("is a table, which needs known column names");
    }
}
