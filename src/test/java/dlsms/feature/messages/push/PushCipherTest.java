package dlsms.feature.messages.push;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.PushSubscription;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests push encryption. The constants are the example from RFC 8291, appendix A. */
class PushCipherTest {

    private static final String TEXT = "When I grow up, I want to be a watermelon";
    private static final String OWN_PRIVATE = "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw";
    private static final String OWN_PUBLIC =
            "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8";
    private static final String BROWSER_PUBLIC =
            "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    private static final String SECRET = "BTBZMqHH6r4Tts7J_aSIgg";
    private static final String SALT = "DGv6ra1nlYgDCS1FRnbzlw";
    private static final String MESSAGE = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
            + "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
            + "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN";

    static byte[] decoded(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    @Test
    void encryptionMatchesTheRfcExample() throws GeneralSecurityException {
        var own = new KeyPair(
                CurveKeys.decodePublic(decoded(OWN_PUBLIC)),
                CurveKeys.privateKey(new BigInteger(1, decoded(OWN_PRIVATE))));
        byte[] message = PushCipher.encrypt(
                TEXT.getBytes(US_ASCII), new PushSubscription.Keys(BROWSER_PUBLIC, SECRET), own, decoded(SALT));
        assertThat(message).isEqualTo(decoded(MESSAGE));
    }

    @Test
    void onlyTheSubscribedBrowserCanDecryptAMessage() throws GeneralSecurityException {
        var browser = new FakePushBrowser();
        String text = "Seat 38 – 座位";
        byte[] one = PushCipher.encrypt(text.getBytes(UTF_8), browser.keys);
        assertThat(browser.read(one)).isEqualTo(text);
        assertThat(PushCipher.encrypt(text.getBytes(UTF_8), browser.keys)).isNotEqualTo(one);
        assertThatThrownBy(() -> new FakePushBrowser().read(one)).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void invalidKeysAreRefused() {
        String offCurve = Base64.getUrlEncoder().encodeToString(new byte[] {4, 1}) + "A".repeat(84);
        for (String key : List.of("", "???", SALT, BROWSER_PUBLIC.replace("BC", "AC"), offCurve.replace("=", ""))) {
            assertThatThrownBy(() -> PushCipher.encrypt(new byte[0], new PushSubscription.Keys(key, SECRET)))
                    .as(key)
                    .isInstanceOf(GeneralSecurityException.class);
        }
        assertThatThrownBy(() -> PushCipher.encrypt(new byte[0], new PushSubscription.Keys(BROWSER_PUBLIC, "AAAA")))
                .isInstanceOf(GeneralSecurityException.class);
    }
}
