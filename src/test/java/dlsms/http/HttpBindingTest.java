package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HttpBindingTest {

    @Test
    void slowFilesAreNotPrecededBySpaces() {
        assertThat(HttpBinding.all().stream()
                        .filter(HttpBinding::allowsKeepalivePadding)
                        .map(HttpBinding::name))
                .anyMatch(name -> name.endsWith("ImportReservations"))
                .noneMatch(name -> name.endsWith("ExportReservations"));
    }
}
