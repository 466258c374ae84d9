package dlsms.server.config;

import dlsms.feature.messages.push.PushServices;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.TrustedProxies;
import dlsms.net.proxy.DirectHosts;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of a node on the command line, in the environment and in the configuration file. */
public enum NodeOption {
    ID("ID", "", "name of this node: 1 to 32 letters, digits, '-' or '_'. Required"),
    PEERS(
            "ID@HOST:PORT,...",
            "",
            "peer addresses of all nodes of the cluster, at most 9, including this one. Needed only for"
                    + " the first start. Without it, a new node forms a single-node cluster and has no peer port"),
    DATA("DIR", "data/ID", "folder with the log and state of this node. A folder always belongs to the same node"),
    BIND("HOST", "127.0.0.1", "address on which all ports listen, except those that have their own option"),
    PEER_BIND("HOST", "", "address on which the peer port listens. Only the other nodes should reach it"),
    HTTP_BIND("HOST", "", "address on which the HTTP port listens. Only monitoring and proxies should reach it"),
    GRPC_PORT("PORT", "9090", "public gRPC port. 0 picks a free port"),
    HTTP_PORT("PORT", "8080", "port of the pages, the HTTP API, /healthz, /readyz and /metrics. 0 picks a free port"),
    TLS(
            "DIR",
            "",
            "encrypts all connections with the keys in this folder: ca.crt, node.crt and node.key, as"
                    + " written by 'dlsms certs', and optionally public.crt and public.key for clients. With"
                    + " ca.key there too, the node renews its certificate itself. Plain HTTP"
                    + " then listens on loopback only, unless --http-bind names another address"),
    HTTPS_PORT("PORT", "8443", "with --tls: port of the pages and the API for browsers. 0 picks a free port"),
    ALLOW_PLAIN_TEXT("", "false", "with --tls: also accepts unencrypted connections, while a cluster migrates to TLS"),
    STOP_DELAY(
            "SECONDS",
            "0",
            "how long the node keeps serving after SIGTERM, up to 60 seconds. It reports that it is not ready, so that"
                    + " a load balancer can stop sending it calls"),
    DISK_RESERVE(
            "MIB",
            "64",
            "minimum free disk space. Below it, the node refuses writes until twice as much is free. 0"
                    + " disables the check"),
    LOG_ENTRIES_MAX(
            "COUNT",
            "200000",
            "number of log entries to keep. Above it, the oldest applied entries are deleted. Entries"
                    + " that an unreachable node may need are kept, up to twice this number"),
    LOG_BYTES_MAX(
            "MIB",
            "256",
            "size of the log to keep. This limit or --log-entries-max applies, whichever is reached first"),
    SNAPSHOT_RATE("MIB", "16", "maximum amount of snapshot data sent to another node per second"),
    SAMPLE_DATA(
            "",
            "false",
            "makes the installation a trial, in which anybody can register and staff need neither a strong password nor"
                    + " a second factor. Adds sample users and seats once, if the cluster never had a seat or"
                    + " an account"),
    ALLOW_UNAUTHENTICATED(
            "",
            "false",
            "lets callers without a token use the original system's methods as staff, and turns registration on. Use it"
                    + " only if no untrusted client can reach the node"),
    TRUSTED_PROXIES(
            "ADDRESS,...",
            TrustedProxies.DEFAULT,
            "addresses or networks of proxies. Per-address limits use x-forwarded-for for calls from"
                    + " these, and the connection's address for all others. List every proxy on another machine;"
                    + " 'none' if there is no proxy"),
    CORS_ORIGINS(
            "ORIGIN,...",
            "",
            "other sites whose pages may call the API with a token, such as https://app.example.org. By default none"),
    JWT_SECRET_FILE(
            "FILE",
            "",
            "file with the token secrets, one per line, each at least 32 bytes, the same on all nodes."
                    + " The first signs tokens, and all (at most 4) verify them. By default the cluster generates a"
                    + " secret"),
    FIRST_STAFF(
            "ID",
            "",
            "student ID of a staff account that is created if it doesn't exist. Requires"
                    + " --first-staff-password-file"),
    FIRST_STAFF_PASSWORD_FILE("FILE", "", "file whose first line is the password of that account, 8 to 72 bytes"),
    SITE(
            "URL",
            "",
            "public URL of the pages, such as https://seats.example.org. Used for links in messages and"
                    + " for --cas, whose server must allow it as a service"),
    OIDC(
            "URL",
            "",
            "enables sign-in with university accounts: the issuer URL of the university's OpenID" + " Connect service"),
    OIDC_CLIENT("ID", "dlsms", "with --oidc: the library's client ID at that service"),
    OIDC_SECRET_FILE("FILE", "", "with --oidc: file whose first line is the client's secret, if it has one"),
    OIDC_CLAIMS(
            "NAME=CLAIM,...",
            ClaimMapping.DEFAULT,
            "with --oidc: claims that contain the student ID and the name. Optional: domain=DOMAIN to"
                    + " strip @DOMAIN from the student ID, group=CLAIM for the groups with their own booking rules,"
                    + " email=CLAIM for the email address, staff=CLAIM:VALUE for staff, operator=CLAIM:VALUE for"
                    + " operators, desk=CLAIM:VALUE or desk@BRANCH=CLAIM:VALUE for a staff role (also analyst, manager"
                    + " and administrator), and subject=CLAIM if a claim other than sub identifies users permanently. "
                    + "a.b is the claim b inside a"),
    OIDC_SCOPES(
            "SCOPE ...",
            OidcClientConfig.DEFAULT_SCOPES,
            "with --oidc: scopes to request. Many services send additional claims only for specific scopes"),
    OIDC_CA("FILE", "", "with --oidc: CA certificate for the service, if Java doesn't trust its CA"),
    CAS(
            "URL",
            "",
            "enables sign-in with the university's CAS server (protocol 3), such as"
                    + " https://cas.example.org/cas. Requires --site"),
    CAS_ATTRIBUTES(
            "NAME=ATTRIBUTE,...",
            CasServer.DEFAULT_ATTRIBUTES,
            "with --cas: user attributes, in the format of --oidc-claims. 'user' is the name that the"
                    + " user signed in with"),
    CAS_CA("FILE", "", "with --cas: CA certificate for the CAS server, if Java doesn't trust its CA"),
    SSO_PROXY(
            "ADDRESS,...",
            "",
            "enables sign-in through a web server at these addresses or networks. It authenticates users,"
                    + " for example with SAML or Kerberos, and describes them in the headers of requests for"
                    + " /sign-in/proxy. Requires --sso-secret-file"),
    SSO_SECRET_FILE(
            "FILE",
            "",
            "with --sso-proxy: file with the secret that the web server sends in the X-SSO-Secret header,"
                    + " at least 32 characters. Each line is an accepted secret"),
    SSO_ATTRIBUTES(
            "NAME=HEADER,...",
            SignInProxy.DEFAULT_ATTRIBUTES,
            "with --sso-proxy: headers that describe the user, in the format of --oidc-claims. a|b uses"
                    + " the header b if a is missing"),
    SSO_SIGN_OUT(
            "URL",
            "",
            "with --sso-proxy: the web server's sign-out URL, such as /Shibboleth.sso/Logout?return=. The"
                    + " address of the page to return to is appended"),
    LDAP(
            "URL",
            "",
            "checks the passwords of users without a local password against the university's directory:"
                    + " ldaps://HOST/BASE, or ldap:// with StartTLS, or several separated by spaces. Append ?tls=off"
                    + " to allow plain text. Requires --ldap-login,"
                    + " --ldap-search-login or --ldap-filter"),
    LDAP_LOGIN(
            "NAME",
            "",
            "name with which users bind to the directory, with {} for the name that they enter:"
                    + " uid={},ou=people,dc=example,dc=org or {}@example.org"),
    LDAP_SEARCH_LOGIN(
            "NAME",
            "",
            "instead of --ldap-login: an account that may search the directory. The node uses it to find"
                    + " the user's entry, and then binds as that entry"),
    LDAP_SEARCH_PASSWORD_FILE("FILE", "", "file whose first line is the password of that account"),
    LDAP_FILTER(
            "FILTER",
            "(|(sAMAccountName={})(uid={}))",
            "search filter for the user's entry, with {} for the name entered. Without"
                    + " --ldap-search-login the search is anonymous. By default it matches the attribute of"
                    + " --ldap-id, if that is set"),
    LDAP_ID(
            "ATTRIBUTE",
            "",
            "with --ldap: attribute with the student ID. Users must not be able to change it themselves."
                    + " By default sAMAccountName, or uid if that is missing"),
    LDAP_GROUP("ATTRIBUTE", "", "with --ldap: attribute with the groups that have their own booking rules"),
    LDAP_STAFF("DN", "", "with --ldap: group of the library's staff"),
    LDAP_OPERATOR("DN", "", "with --ldap: group of the operators, who administer the servers"),
    LDAP_ROLES(
            "ROLE=DN;...",
            "",
            "with --ldap: groups of the staff roles desk, analyst, manager and administrator. ROLE@BRANCH=DN"
                    + " gives the role in one branch"),
    LDAP_NESTED_GROUPS("", "false", "also counts the members of groups nested in these groups. For Active Directory"),
    LDAP_CA("FILE", "", "CA certificate for the directory, if Java doesn't trust its CA"),
    LDAP_WRONG_PASSWORDS(
            "COUNT/MINUTES",
            "4/30",
            "after COUNT wrong passwords for an account, no attempt is passed to the directory for"
                    + " MINUTES. Keep COUNT below the directory's lockout threshold, and MINUTES at or above the"
                    + " time after which it resets its counter"),
    PASSWORDS(
            "WHO",
            "",
            "who may sign in with a password stored by the library: everybody (users can register), known"
                    + " (staff create the accounts), staff, or nobody (which also locks out staff accounts with a"
                    + " password). By default known, or everybody with --sample-data or --allow-unauthenticated"
                    + " and no university sign-in"),
    STRICT(
            "",
            "false",
            "requires strong passwords of students too, and a second factor of all staff. Also ends idle sessions"
                    + " of staff, asks them to sign in again for backups, keys and roles, and shortens codes"),
    STAY_SIGNED_IN_DAYS(
            "DAYS",
            String.valueOf(Tokens.DEFAULT_PERSISTENT_SESSION_DAYS),
            "how long students can stay signed in on their own device, up to 400 days. With 0, every session ends"
                    + " after 24 hours"),
    WEBHOOK_HOSTS(
            "HOST,...",
            "",
            "hosts that webhooks may call, such as sms.example.org. Add the webhooks with bin/dlsms"
                    + " webhook. By default none"),
    WEBHOOK_CA("FILE", "", "with --webhook-hosts: CA certificate for these hosts, if Java doesn't trust their CA"),
    MAIL_SERVER(
            "URL",
            "",
            "sends emails to users through this mail server: smtp://USER@HOST:PORT with STARTTLS, or"
                    + " smtps:// for implicit TLS. Append ?tls=off to allow plain text. Requires --mail-from"),
    MAIL_PASSWORD_FILE("FILE", "", "file whose first line is the password of the mail server's user"),
    MAIL_OAUTH(
            "URL",
            "",
            "signs in to Microsoft 365 as the user in --mail-server with OAuth instead of a password. The URL is"
                    + " https://login.microsoftonline.com/TENANT/oauth2/v2.0/token"),
    MAIL_OAUTH_CLIENT("ID", "", "with --mail-oauth: the application (client) ID"),
    MAIL_OAUTH_SECRET_FILE("FILE", "", "with --mail-oauth: file whose first line is the client secret"),
    MAIL_FROM(
            "ADDRESS",
            "",
            "with --mail-server: sender of the emails, such as seats@example.org or 'Library <seats@example.org>'"),
    MAIL_REPLY_TO("ADDRESS", "", "with --mail-server: address for replies. By default the sender"),
    MAIL_BOUNCES(
            "URL",
            "",
            "with --mail-server: the sender's mailbox, which receives bounces: imaps://USER@HOST:PORT, or"
                    + " imap:// with STARTTLS. Addresses that don't exist then get no more emails"),
    MAIL_BOUNCES_PASSWORD_FILE("FILE", "", "file whose first line is the password of the user in --mail-bounces"),
    MAIL_CA("FILE", "", "with --mail-server: CA certificate for the mail server, if Java doesn't trust its CA"),
    MAIL_EHLO(
            "NAME",
            "",
            "with --mail-server: host name with which this node greets the mail server. By default the machine's"
                    + " fully qualified name, or else the host of --site or the sender's domain"),
    MAIL_PER_HOUR(
            "COUNT",
            "20000",
            "with --mail-server: maximum number of emails that this node sends per hour. The last three"
                    + " tenths are reserved for emails that must be read within an hour"),
    MAIL_PER_MINUTE(
            "COUNT",
            "",
            "with --mail-server: maximum number of emails that this node sends per minute; the most urgent go first."
                    + " By default 30 for a Microsoft 365 mailbox, and otherwise unlimited"),
    OPERATOR_EMAIL("ADDRESS", "", "with --mail-server: address that gets the new findings of the daily health checks"),
    PUSH_SERVICES(
            "HOST,...",
            PushServices.DEFAULT,
            "with --site: the browsers' push services that may receive push notifications. Nodes call no"
                    + " others. '*.' matches any part of a name. 'none' disables push notifications"),
    OUTGOING_PROXY(
            "URL",
            "",
            "sends push notifications, webhooks and requests to --oidc, --cas and --mail-oauth through this proxy:"
                    + " http://HOST:PORT or http://USER@HOST:PORT. SMTP and IMAP don't use it"),
    OUTGOING_PROXY_PASSWORD_FILE("FILE", "", "file whose first line is the password of the user in --outgoing-proxy"),
    NO_PROXY(
            "HOST,...",
            DirectHosts.DEFAULT,
            "with --outgoing-proxy: domains (with their subdomains), addresses and networks that are reached"
                    + " directly, or 'none'"),
    POSTGRES(
            "URL",
            "",
            "copies committed data to this PostgreSQL: postgresql://USER:PASSWORD@HOST:PORT/DATABASE,"
                    + " with several hosts separated by commas, or jdbc:postgresql://... Use the same value on all"
                    + " nodes"),
    POSTGRES_PASSWORD_FILE("FILE", "", "file whose first line is PostgreSQL's password, if the URL has none"),
    REDIS(
            "URL",
            "",
            "also caches lists of seats in this Redis, shared by the nodes:"
                    + " redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE], or rediss:// for TLS"),
    REDIS_PASSWORD_FILE("FILE", "", "file whose first line is the password of Redis, if the URL has none"),
    REDIS_CA("FILE", "", "with rediss://: CA certificate for Redis, if Java doesn't trust its CA"),
    FRONT_CERTIFICATE(
            "FILE",
            "",
            "certificate that nginx or Apache presents to users. The metrics and the log report when it"
                    + " expires. With --tls, the default is front.crt in that folder"),
    BACKUPS("DIR", "", "folder of this server's nightly backups. The metrics then show the result of the last backup"),
    CONFIG("FILE", "", "properties file with these options, without the leading dashes");

    private final String placeholder;
    private final String defaultValue;
    private final String help;

    NodeOption(String placeholder, String defaultValue, String help) {
        this.placeholder = placeholder;
        this.defaultValue = defaultValue;
        this.help = help;
    }

    static Optional<NodeOption> fromKey(String key) {
        return Stream.of(values()).filter(option -> option.key().equals(key)).findFirst();
    }

    static Optional<NodeOption> fromVariable(String variable) {
        return Stream.of(values())
                .filter(option -> option.environmentVariable().equals(variable))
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
    public String environmentVariable() {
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
