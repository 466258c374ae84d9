package dlsms.feature.account;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import javax.xml.crypto.dsig.CanonicalizationMethod;
import javax.xml.crypto.dsig.DigestMethod;
import javax.xml.crypto.dsig.SignatureMethod;
import javax.xml.crypto.dsig.Transform;
import javax.xml.crypto.dsig.XMLSignatureFactory;
import javax.xml.crypto.dsig.dom.DOMSignContext;
import javax.xml.crypto.dsig.spec.C14NMethodParameterSpec;
import javax.xml.crypto.dsig.spec.TransformParameterSpec;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;

/**
 * A scripted SAML identity provider that is cheap enough for thousands of users. It serves only its metadata over HTTP;
 * {@link SamlBrowser} passes requests to it directly. Thread-safe.
 */
final class SamlProvider implements AutoCloseable {

    private static final String METADATA = """
            <md:EntityDescriptor xmlns:md="urn:oasis:names:tc:SAML:2.0:metadata" entityID="%1$s">
            <md:IDPSSODescriptor protocolSupportEnumeration="urn:oasis:names:tc:SAML:2.0:protocol">
              <md:KeyDescriptor use="signing"><KeyInfo xmlns="http://www.w3.org/2000/09/xmldsig#">
                <X509Data><X509Certificate>%2$s</X509Certificate></X509Data></KeyInfo></md:KeyDescriptor>
              <md:SingleLogoutService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="%1$s"/>
              <md:SingleSignOnService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="%1$s"/>
            </md:IDPSSODescriptor></md:EntityDescriptor>""";

    private static final String RESPONSE = """
            <p:%1$s xmlns:p="urn:oasis:names:tc:SAML:2.0:protocol" xmlns="urn:oasis:names:tc:SAML:2.0:assertion"
                ID="_%2$s" Version="2.0" IssueInstant="%3$s" InResponseTo="%4$s" Destination="%5$s"
              ><Issuer>%6$s</Issuer>
              <p:Status><p:StatusCode Value="urn:oasis:names:tc:SAML:2.0:status:Success"/></p:Status>%7$s
            </p:%1$s>""";

    private static final String ASSERTION = """
            <Assertion ID="_%1$s" Version="2.0" IssueInstant="%2$s"><Issuer>%4$s</Issuer>
              <Subject><NameID Format="urn:oasis:names:tc:SAML:2.0:nameid-format:transient">%1$s</NameID>
                <SubjectConfirmation Method="urn:oasis:names:tc:SAML:2.0:cm:bearer">
                  <SubjectConfirmationData NotOnOrAfter="%3$s" InResponseTo="%5$s" Recipient="%6$s"/>
                </SubjectConfirmation></Subject>
              <Conditions NotBefore="%2$s" NotOnOrAfter="%3$s">
                <AudienceRestriction><Audience>%7$s</Audience></AudienceRestriction></Conditions>
              <AuthnStatement AuthnInstant="%2$s" SessionIndex="%8$s"><AuthnContext>
                <AuthnContextClassRef>urn:oasis:names:tc:SAML:2.0:ac:classes:Password</AuthnContextClassRef>
              </AuthnContext></AuthnStatement>
              <AttributeStatement>
                <Attribute Name="urn:oid:1.3.6.1.4.1.5923.1.1.1.6">
                  <AttributeValue>%8$s@example.org</AttributeValue></Attribute>
                <Attribute Name="urn:oid:0.9.2342.19200300.100.1.3">
                  <AttributeValue>%8$s@mail.example.org</AttributeValue>
                  <AttributeValue>%8$s@old.example.org</AttributeValue></Attribute>
              </AttributeStatement>
            </Assertion>""";

    private final SelfSignedKey key;
    private final HttpServer server;

    SamlProvider(Path folder) throws IOException, GeneralSecurityException {
        key = SelfSignedKey.create(folder, "provider");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        byte[] metadata = METADATA.formatted(
                        name(),
                        Base64.getEncoder().encodeToString(key.certificate().getEncoded()))
                .getBytes(UTF_8);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, metadata.length);
                exchange.getResponseBody().write(metadata);
            }
        });
        server.start();
    }

    /** Returns the entity ID, which is also the URL for all requests. */
    URI name() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/saml");
    }

    /** A request in the HTTP-Redirect binding. The relay state is URL-encoded. */
    record Request(String xml, String relayState) {

        static Request of(URI address) throws IOException {
            String query = address.getRawQuery();
            byte[] deflated =
                    Base64.getMimeDecoder().decode(URLDecoder.decode(find("SAMLRequest=([^&]+)", query), UTF_8));
            try (var inflater = new Inflater(true);
                    var input = new InflaterInputStream(new ByteArrayInputStream(deflated), inflater)) {
                return new Request(new String(input.readAllBytes(), UTF_8), find("RelayState=([^&]+)", query));
            }
        }

        boolean isSignOut() {
            return xml.contains("LogoutRequest");
        }

        boolean forcesPassword() {
            return xml.contains("ForceAuthn=\"true\"") || xml.contains("ForceAuthn=\"1\"");
        }

        /** Returns the user whose session a sign-out request names. */
        String user() {
            return find("SessionIndex[^>]*>([^<]+)", xml);
        }

        URI replyTo() {
            return isSignOut()
                    ? URI.create(issuer())
                            .resolve(issuer().contains("mellon") ? "logout" : "Shibboleth.sso/SLO/Redirect")
                    : URI.create(find("AssertionConsumerServiceURL=\"([^\"]+)", xml));
        }

        private String id() {
            return find(" ID=\"([^\"]+)", xml);
        }

        private String issuer() {
            return find("Issuer[^>]*>([^<]+)", xml);
        }

        private static String find(String pattern, String text) {
            return Pattern.compile(pattern)
                    .matcher(text)
                    .results()
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no " + pattern + " in " + text))
                    .group(1);
        }
    }

    /** Returns the form that signs the user in when it is posted to {@link Request#replyTo}. */
    String signInForm(Request request, String user) throws Exception {
        String assertion = ASSERTION.formatted(
                UUID.randomUUID(),
                now(),
                now().plusSeconds(300),
                name(),
                request.id(),
                request.replyTo(),
                request.issuer(),
                user);
        return "SAMLResponse=" + encoded(signed(response("Response", request, assertion))) + "&RelayState="
                + request.relayState();
    }

    /** Returns the URL that confirms a sign-out. */
    URI signOutConfirmation(Request request) throws IOException, GeneralSecurityException {
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
                var input = new DeflaterInputStream(response("LogoutResponse", request, ""), deflater)) {
            String query = "SAMLResponse=" + encoded(input.readAllBytes()) + "&RelayState=" + request.relayState()
                    + "&SigAlg=" + URLEncoder.encode(SignatureMethod.RSA_SHA256, UTF_8);
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key.key());
            signature.update(query.getBytes(UTF_8));
            return URI.create(request.replyTo() + "?" + query + "&Signature=" + encoded(signature.sign()));
        }
    }

    private ByteArrayInputStream response(String kind, Request request, String content) {
        String xml =
                RESPONSE.formatted(kind, UUID.randomUUID(), now(), request.id(), request.replyTo(), name(), content);
        return new ByteArrayInputStream(xml.getBytes(UTF_8));
    }

    private byte[] signed(ByteArrayInputStream xml) throws Exception {
        Element root = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(xml)
                .getDocumentElement();
        root.setIdAttribute("ID", true);
        var factory = XMLSignatureFactory.getInstance();
        var exclusive =
                factory.newCanonicalizationMethod(CanonicalizationMethod.EXCLUSIVE, (C14NMethodParameterSpec) null);
        var transforms = List.of(
                factory.newTransform(Transform.ENVELOPED, (TransformParameterSpec) null),
                factory.newTransform(CanonicalizationMethod.EXCLUSIVE, (TransformParameterSpec) null));
        var reference = factory.newReference(
                "#" + root.getAttribute("ID"),
                factory.newDigestMethod(DigestMethod.SHA256, null),
                transforms,
                null,
                null);
        var info = factory.newSignedInfo(
                exclusive, factory.newSignatureMethod(SignatureMethod.RSA_SHA256, null), List.of(reference));
        factory.newXMLSignature(info, null)
                .sign(new DOMSignContext(key.key(), root, root.getFirstChild().getNextSibling()));
        var output = new ByteArrayOutputStream();
        TransformerFactory.newDefaultInstance()
                .newTransformer()
                .transform(new DOMSource(root), new StreamResult(output));
        return output.toByteArray();
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }

    private static String encoded(byte[] bytes) {
        return URLEncoder.encode(Base64.getEncoder().encodeToString(bytes), UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
