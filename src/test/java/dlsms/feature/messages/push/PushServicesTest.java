package dlsms.feature.messages.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks endpoints against the list of allowed push services. No request is sent. */
class PushServicesTest {

    private static final PushServices SERVICES = PushServices.parse(PushServices.DEFAULT + ", http://127.0.0.1:8090");

    private static boolean has(String endpoint) {
        return SERVICES.allows(URI.create(endpoint));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://fcm.googleapis.com/fcm/send/abc:def",
                "https://FCM.googleapis.com:443/wp/1",
                "https://updates.push.services.mozilla.com/wpush/v2/1",
                "https://wns2-par02p.notify.windows.com/w/?token=1",
                "https://web.push.apple.com/1",
                "https://other.push.apple.com/1",
                "https://jmt17.google.com/fcm/send/1",
                "http://127.0.0.1:8090/1"
            })
    void pushServicesOfMajorBrowsersAreAllowed(String endpoint) {
        assertThat(has(endpoint)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://fcm.googleapis.com/1",
                "https://fcm.googleapis.com:8443/1",
                "https://fcm.googleapis.com.example/1",
                "https://fcm.googleapis.com@example.org/1",
                "https://user@fcm.googleapis.com/1",
                "https://notify.windows.com/1",
                "https://xnotify.windows.com/1",
                "https://127.0.0.1:8090/1",
                "http://127.0.0.1/1",
                "http://localhost:8090/1",
                "file:///etc/passwd",
                "mailto:somebody@example.org",
                "/1"
            })
    void otherEndpointsAreNotAllowed(String endpoint) {
        assertThat(has(endpoint)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "push", "a.example,", "https://a.example/path", "ftp://a.example", "*"})
    void invalidListEntriesAreRejected(String list) {
        assertThatThrownBy(() -> PushServices.parse(list)).hasMessageContaining("is no host name");
    }

    @ParameterizedTest
    @ValueSource(strings = PushServices.NONE)
    void pushServiceListCanBeEmpty(String none) {
        assertThat(PushServices.parse(none).names()).isEmpty();
    }
}
