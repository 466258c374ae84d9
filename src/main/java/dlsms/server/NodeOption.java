package dlsms.server;

import dlsms.feature.messages.PushServices;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.UniversityClaims;
import dlsms.integration.auth.UniversityClient;
import dlsms.net.gate.TrustedProxies;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of a node on the command line, in the environment and in the configuration file. */
public enum NodeOption {
    ID("ID", "", "name of this node: 1 to 32 letters, digits, '-' or '_'. Required"),
    PEERS(
            "ID@HOST:PORT,...",
            "",
            "peer ports of all nodes of the cluster, at most 9, including this one. Needed only for the first start."
                    + " Without it a new node is a cluster of one and has no peer port"),
    DATA("DIR", "data/ID", "folder with the log and state of this node. A folder always belongs to the same node"),
    BIND("HOST", "127.0.0.1", "address on which all ports listen, except those with an option of their own"),
    PEER_BIND("HOST", "", "address on which the peer port listens. Only the other nodes should reach it"),
    HTTP_BIND("HOST", "", "address on which the HTTP port listens. Only monitoring and proxies should reach it"),
    GRPC_PORT("PORT", "9090", "public gRPC port. 0 takes a free one"),
    HTTP_PORT("PORT", "8080", "port of the pages, the HTTP API, /healthz, /readyz and /metrics. 0 takes a free one"),
    TLS(
            "DIR",
            "",
            "encrypts all connections with the keys in this folder: ca.crt, node.crt and node.key, as 'dlsms certs'"
                    + " writes them, and optionally public.crt and public.key for callers. Plain HTTP then listens on"
                    + " loopback only, unless --http-bind names another address"),
    HTTPS_PORT("PORT", "8443", "with --tls: port of pages and API for browsers. 0 takes a free one"),
    ALLOW_PLAIN_TEXT(
            "", "false", "with --tls: also accepts unencrypted connections, for the time when a cluster moves to TLS"),
    DISK_RESERVE(
            "MIB",
            "64",
            "when less disk space than this is free, the node accepts no writes until twice as much is free. 0 turns"
                    + " this off"),
    LOG_ENTRIES_MAX(
            "COUNT",
            "200000",
            "number of log entries to keep. The oldest entries that the state contains are deleted above it. Entries"
                    + " that an unreachable node may need are kept, up to twice this number"),
    LOG_BYTES_MAX("MIB", "256", "the same limit by size. Whichever is reached first applies"),
    SNAPSHOT_RATE("MIB", "16", "how much of a snapshot is sent to another node per second"),
    SAMPLE_DATA("", "false", "adds sample users and seats once, if the cluster never had a seat or an account"),
    ALLOW_UNAUTHENTICATED(
            "", "false", "treats callers without a token as staff. Use it only where no stranger can reach the node"),
    TRUSTED_PROXIES(
            "ADDRESS,...",
            TrustedProxies.USUAL,
            "addresses or networks of proxies. For calls from these, limits per address use the address in"
                    + " x-forwarded-for, for all others that of the connection. Name only the proxies if other machines"
                    + " of these networks call nodes directly; 'none' if there is no proxy"),
    CORS_ORIGINS(
            "ORIGIN,...",
            "",
            "other sites whose pages may call the API with a token, such as https://app.example.org. By default none"),
    JWT_SECRET_FILE(
            "FILE",
            "",
            "secrets for tokens, one per line with 32 bytes or more, the same on all nodes. The first signs, all (at"
                    + " most 4) verify. By default the cluster generates a secret"),
    FIRST_STAFF("ID", "", "student id of a staff account that is created if it doesn't exist. Needs the next option"),
    FIRST_STAFF_PASSWORD_FILE("FILE", "", "file whose first line is the password of that account, 8 to 72 bytes"),
    SITE(
            "URL",
            "",
            "address of the pages as browsers know it, such as https://seats.example.org, for links in messages and for"
                    + " --cas, whose server must allow it as a service"),
    OIDC("URL", "", "lets people sign in with the university's account: the issuer of its OpenID Connect service"),
    OIDC_CLIENT("ID", "dlsms", "with --oidc: client id of the library at that service"),
    OIDC_SECRET_FILE("FILE", "", "with --oidc: file whose first line is the client's secret, if it has one"),
    OIDC_CLAIMS(
            "NAME=CLAIM,...",
            UniversityClaims.USUAL,
            "with --oidc: claims with the student id and name. Also domain=DOMAIN to cut @DOMAIN off the student id,"
                    + " group=CLAIM for the group with booking rules of its own, email=CLAIM for the mail address,"
                    + " staff=CLAIM:VALUE for the library's staff, operator=CLAIM:VALUE for administrators of the"
                    + " servers, and subject=CLAIM if another claim than sub identifies people for good. a.b is the"
                    + " claim b inside a"),
    OIDC_SCOPES(
            "SCOPE ...",
            UniversityClient.USUAL_SCOPES,
            "with --oidc: scopes to ask for. Many services send further claims only with scopes of their own"),
    OIDC_CA(
            "FILE",
            "",
            "with --oidc: certificate of the authority that signed the service's certificate, if Java doesn't know it"),
    CAS(
            "URL",
            "",
            "lets people sign in with the university's CAS server (protocol 3), such as https://cas.example.org/cas."
                    + " Needs --site"),
    CAS_ATTRIBUTES(
            "NAME=ATTRIBUTE,...",
            CasServer.USUAL_ATTRIBUTES,
            "with --cas: attributes of people, in the form of --oidc-claims. 'user' is the name with which they signed"
                    + " in"),
    CAS_CA(
            "FILE",
            "",
            "with --cas: certificate of the authority that signed the server's certificate, if Java doesn't know it"),
    SSO_PROXY(
            "ADDRESS,...",
            "",
            "lets people sign in through a web server that has confirmed them, for example with SAML or Kerberos, and"
                    + " describes them in headers of requests for /sign-in/proxy: its addresses or networks. Needs the"
                    + " next option"),
    SSO_SECRET_FILE(
            "FILE",
            "",
            "with --sso-proxy: secret that the web server sends in the header X-SSO-Secret, 32 characters or more. Each"
                    + " line of the file is accepted"),
    SSO_ATTRIBUTES(
            "NAME=HEADER,...",
            SignInProxy.USUAL_ATTRIBUTES,
            "with --sso-proxy: headers that describe people, in the form of --oidc-claims. a|b is the header b for"
                    + " people without a header a"),
    SSO_SIGN_OUT(
            "URL",
            "",
            "with --sso-proxy: where the web server signs people out, such as /Shibboleth.sso/Logout?return=. The page"
                    + " that follows is appended"),
    LDAP(
            "URL",
            "",
            "checks the passwords of people who have none here with the university's directory: ldaps://HOST/BASE,"
                    + " several with blanks between them. Needs --ldap-login, or --ldap-search-login or --ldap-filter"),
    LDAP_LOGIN(
            "NAME",
            "",
            "name under which people sign in at the directory, with {} for what they type:"
                    + " uid={},ou=people,dc=example,dc=org or {}@example.org"),
    LDAP_SEARCH_LOGIN(
            "NAME",
            "",
            "instead of --ldap-login: account that may search the directory. The node finds a person's entry with it,"
                    + " and then the person signs in as this entry"),
    LDAP_SEARCH_PASSWORD_FILE("FILE", "", "file whose first line is the password of that account"),
    LDAP_FILTER(
            "FILTER",
            "(|(sAMAccountName={})(uid={}))",
            "which entry belongs to somebody who typed {}. Without --ldap-search-login the search is anonymous. By"
                    + " default the attribute of --ldap-id, if there is one"),
    LDAP_ID(
            "ATTRIBUTE",
            "",
            "with --ldap: attribute with the student id. People must not be able to change it themselves. By default"
                    + " sAMAccountName, or uid where there is none"),
    LDAP_GROUP("ATTRIBUTE", "", "with --ldap: attribute with the group that has booking rules of its own"),
    LDAP_STAFF("DN", "", "with --ldap: group of the library's staff"),
    LDAP_OPERATOR("DN", "", "with --ldap: group of the administrators of the servers"),
    LDAP_NESTED_GROUPS("", "false", "members of groups in these groups count too. For Active Directory"),
    LDAP_CA("FILE", "", "certificate of the authority that signed the directory's, if Java doesn't know it"),
    LDAP_STARTTLS("", "false", "refuses an ldap:// directory without StartTLS; else StartTLS is used if it works"),
    LDAP_WRONG_PASSWORDS(
            "COUNT/MINUTES",
            "4/30",
            "number of wrong passwords for one account that reach the directory. Then it sees none for so many minutes."
                    + " Stay below the number at which it locks accounts, and not below the time after which it"
                    + " forgets them"),
    PASSWORDS(
            "WHO",
            "",
            "who signs in with a password that the library stores: everybody (and people can register), known (staff"
                    + " create the accounts), staff, or nobody (which locks staff accounts with a password). By default"
                    + " known with --oidc, --cas, --sso-proxy or --ldap, else everybody"),
    WEBHOOK_HOSTS(
            "HOST,...",
            "",
            "hosts that may be told what happens to people, such as sms.example.org. bin/dlsms webhook adds the"
                    + " addresses there. By default none"),
    WEBHOOK_CA(
            "FILE",
            "",
            "with --webhook-hosts: certificate of the authority that signed the hosts' certificates, if Java doesn't"
                    + " know it"),
    MAIL_SERVER(
            "URL",
            "",
            "tells people by mail what happens to their seats, through this server: smtp://USER@HOST:PORT with"
                    + " STARTTLS, or smtps:// if the port expects TLS from the start. ?tls=off behind it allows plain"
                    + " text. Needs --mail-from"),
    MAIL_PASSWORD_FILE("FILE", "", "file whose first line is the password of the mail server's user"),
    MAIL_FROM(
            "ADDRESS",
            "",
            "with --mail-server: sender of the mails, such as seats@example.org or 'Library <seats@example.org>'"),
    MAIL_REPLY_TO("ADDRESS", "", "with --mail-server: where people's answers go. By default to the sender"),
    MAIL_BOUNCES(
            "URL",
            "",
            "with --mail-server: mailbox of the sender, in which returned mails arrive: imaps://USER@HOST:PORT, or"
                    + " imap:// with STARTTLS. Addresses that don't exist then get no more mails"),
    MAIL_BOUNCES_PASSWORD_FILE("FILE", "", "file whose first line is the password of the user in --mail-bounces"),
    MAIL_CA(
            "FILE",
            "",
            "with --mail-server: certificate of the authority that signed the server's certificate, if Java doesn't"
                    + " know it"),
    MAIL_PER_HOUR(
            "COUNT",
            "20000",
            "with --mail-server: how many mails this node sends in an hour at most. A tenth of them is kept for free"
                    + " seats and reminders"),
    PUSH_SERVICES(
            "HOST,...",
            PushServices.USUAL,
            "with --site: push services of browsers, to which notifications for phones and computers go."
                    + " '*.' stands for any part of a name. Nodes call no others. 'none' turns notifications off"),
    POSTGRES(
            "URL",
            "",
            "copies committed data to this PostgreSQL: postgresql://USER:PASSWORD@HOST:PORT/DATABASE, several hosts"
                    + " with commas, or jdbc:postgresql://... The same on all nodes"),
    POSTGRES_PASSWORD_FILE("FILE", "", "file whose first line is PostgreSQL's password, if the URL has none"),
    REDIS(
            "URL",
            "",
            "also caches lists of seats in this Redis, shared by the nodes:"
                    + " redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE], or rediss:// for TLS"),
    REDIS_PASSWORD_FILE("FILE", "", "file whose first line is the password of Redis, if the URL has none"),
    REDIS_CA(
            "FILE",
            "",
            "with rediss://: certificate of the authority that signed Redis' certificate, if Java doesn't know it"),
    FRONT_CERTIFICATE(
            "FILE",
            "",
            "certificate that nginx or Apache shows to users. Metrics and log tell when it ends. With --tls it is"
                    + " front.crt in that folder"),
    BACKUPS("DIR", "", "folder of this machine's nightly backups. The metrics then show how the last one ended"),
    CONFIG("FILE", "", "properties file with these options, without their dashes");

    private final String placeholder;
    private final String defaultValue;
    private final String help;

    NodeOption(String placeholder, String defaultValue, String help) {
        this.placeholder = placeholder;
        this.defaultValue = defaultValue;
        this.help = help;
    }

    static Optional<NodeOption> ofKey(String key) {
        return Stream.of(values()).filter(option -> option.key().equals(key)).findFirst();
    }

    static Optional<NodeOption> ofVariable(String variable) {
        return Stream.of(values())
                .filter(option -> option.variable().equals(variable))
                .findFirst();
    }

    /** Returns the option's key in the configuration file. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the option's name on the command line. */
    public String flag() {
        return "--" + key();
    }

    /** Returns the option's environment variable. */
    public String variable() {
        return Environment.PREFIX + name();
    }

    /** Returns whether the option is a flag that takes no value. */
    public boolean isSwitch() {
        return placeholder.isEmpty();
    }

    public String placeholder() {
        return placeholder;
    }

    /** Returns the default value, or an empty string if there is none. */
    public String defaultValue() {
        return defaultValue;
    }

    public String help() {
        return help;
    }
}
