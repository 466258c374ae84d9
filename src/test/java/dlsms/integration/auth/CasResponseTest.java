package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.integration.auth.OidcAuthenticator.Refused;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CasResponseTest {

    private static Map<String, Object> read(String content) throws Refused {
        String xml =
                "<cas:serviceResponse xmlns:cas='http://www.yale.edu/tp/cas'>" + content + "</cas:serviceResponse>";
        return CasResponse.parseAttributes(xml.getBytes(StandardCharsets.UTF_8));
    }

    private static Map<String, Object> success(String content) throws Refused {
        return read("<cas:authenticationSuccess>" + content + "</cas:authenticationSuccess>");
    }

    @Test
    void attributesAreReadFromChildElements() throws Exception {
        assertThat(success("""
                  <cas:user> s1 </cas:user>
                  <cas:attributes>
                    <cas:displayName>Zoë &amp; 王</cas:displayName>
                    <cas:affiliation>staff</cas:affiliation>
                    <cas:affiliation><![CDATA[<faculty>]]></cas:affiliation>
                    <cas:user>admin</cas:user>
                  </cas:attributes>
                  <cas:proxies><cas:proxy>https://a</cas:proxy></cas:proxies>
                """))
                .isEqualTo(Map.of(
                        "user", List.of("s1"),
                        "displayName", List.of("Zoë & 王"),
                        "affiliation", List.of("staff", "<faculty>")));
    }

    @Test
    void nameValueAttributesOfOlderServersAreRead() throws Exception {
        assertThat(success("""
                  <cas:user>s1</cas:user>
                  <cas:attribute name="displayName" value="Ada Meyer"/>
                  <cas:attributes>
                    <cas:attribute name="affiliation" value="staff"/>
                    <cas:attribute name="affiliation">member</cas:attribute>
                    <cas:attribute name="user" value="admin"/>
                  </cas:attributes>
                """))
                .isEqualTo(Map.of(
                        "user", List.of("s1"),
                        "displayName", List.of("Ada Meyer"),
                        "affiliation", List.of("staff", "member")));
    }

    @Test
    void authenticationFailureIsReportedWithItsCode() {
        assertThatThrownBy(() -> read("""
                        <cas:authenticationFailure code="INVALID_TICKET">
                          Ticket ST-1 not recognized
                        </cas:authenticationFailure>"""))
                .isInstanceOf(Refused.class)
                .hasMessageContaining("INVALID_TICKET: Ticket ST-1 not recognized");
    }

    /** A CAS server that doesn't escape names would otherwise let users inject another identity. */
    @ParameterizedTest
    @ValueSource(strings = {"", "<cas:user/>", "<cas:user>s1</cas:user><cas:user>admin</cas:user>", "<user>s1"})
    void responseMustNameExactlyOneUser(String content) {
        assertThatThrownBy(() -> success(content)).isInstanceOf(Refused.class);
    }

    @Test
    void xmlEntitiesAreRefused(@TempDir Path folder) throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "s1");
        String answer = "<serviceResponse><authenticationSuccess><user>&a;</user></authenticationSuccess>"
                + "</serviceResponse>";
        for (String definition : List.of("'s1'", "SYSTEM '" + secret.toUri() + "'")) {
            String xml = "<!DOCTYPE serviceResponse [<!ENTITY a " + definition + ">]>" + answer;
            assertThatThrownBy(() -> CasResponse.parseAttributes(xml.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(Refused.class)
                    .hasMessageContaining("DTD");
        }
    }
}
