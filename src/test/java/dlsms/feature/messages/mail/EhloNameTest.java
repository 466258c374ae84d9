package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EhloNameTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1.uni.example        | seats.uni.example | a@uni.example | n1.uni.example
            localhost             | seats.uni.example | a@uni.example | seats.uni.example
            localhost.localdomain | seats.uni.example | a@uni.example | seats.uni.example
            3f2a9c1b7d10          | 192.0.2.1         | a@uni.example | uni.example
            192.0.2.7             |                   | a@uni.example | uni.example
            n1.local              | localhost         | a@localhost   | [127.0.0.1]
            """)
    void firstFullyQualifiedNameIsChosen(String machine, String site, String sender, String expected) {
        assertThat(new EhloName(Optional.empty(), Optional.ofNullable(site)).choose(machine, sender))
                .isEqualTo(expected);
    }
}
