package dlsms.integration.ldap;

import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedExtendedResult;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindResult;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.ExtendedResult;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.extensions.WhoAmIExtendedRequest;
import com.unboundid.ldif.LDIFException;
import dlsms.integration.auth.AccountProblem;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** An LDAP server on loopback that behaves as the documentation of a {@link DirectoryProduct} describes. */
public final class FakeDirectory implements AutoCloseable {

    public static final String BASE = "dc=example,dc=org";
    public static final String PASSWORD = "of-the-university";
    public static final DirectorySettings.SearchAccount SEARCHER =
            new DirectorySettings.SearchAccount("cn=searcher," + BASE, "for-searching");

    public static final DirectorySettings.AttributeMapping NO_DETAILS = new DirectorySettings.AttributeMapping(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    static final DirectorySettings.FailureLimit BUDGET = new DirectorySettings.FailureLimit(4, Duration.ofMinutes(30));

    private final DirectoryProduct product;
    private final InMemoryDirectoryServer server;
    private final Map<String, AccountProblem> faults = new ConcurrentHashMap<>();
    private final Map<Long, String> signedIn = new ConcurrentHashMap<>();
    private volatile boolean onlySearcherReads;

    public FakeDirectory(DirectoryProduct product) throws LDAPException {
        this(product, InMemoryListenerConfig.createLDAPConfig("here", InetAddress.getLoopbackAddress(), 0, null));
    }

    FakeDirectory(DirectoryProduct product, InMemoryListenerConfig listener) throws LDAPException {
        this.product = product;
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.addAdditionalBindCredentials(SEARCHER.name(), SEARCHER.password());
        config.addInMemoryOperationInterceptor(new Behaviour());
        config.setListenerConfigs(listener);
        server = new InMemoryDirectoryServer(config);
        put(List.of("dn: " + BASE, "objectClass: domain"));
        List<String> branches = new ArrayList<>();
        for (String name = after(product.entry("x")); !name.equals(BASE); name = after(name)) {
            branches.addFirst(name);
        }
        for (String branch : branches) {
            put(List.of("dn: " + branch, "objectClass: container"));
        }
        server.startListening();
    }

    private static String after(String name) {
        return name.split(",", 2)[1];
    }

    /**
     * Adds a person with the default password.
     *
     * @param more additional LDIF lines
     */
    public void add(String id, String name, String... more) throws LDAPException {
        List<String> lines = new ArrayList<>(List.of(
                "dn: " + entry(id, name),
                "objectClass: person",
                product.id + ": " + id,
                "displayName: " + name,
                "userPassword: " + PASSWORD));
        lines.addAll(List.of(more));
        put(lines);
    }

    String entry(String id, String name) {
        return product.entry(product == DirectoryProduct.ACTIVE_DIRECTORY ? name.replace(",", "\\,") : id);
    }

    /**
     * Adds a group, and returns its DN.
     *
     * @param lines LDIF lines that list the members
     */
    String addGroup(String name, String... lines) throws LDAPException {
        String group = "cn=" + name + "," + BASE;
        List<String> all = new ArrayList<>(List.of("dn: " + group, "objectClass: group"));
        all.addAll(List.of(lines));
        put(all);
        return group;
    }

    private void put(List<String> lines) throws LDAPException {
        try {
            server.add(lines.toArray(String[]::new));
        } catch (LDIFException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Makes later sign-ins of this entry fail with the given fault. */
    void close(String entry, AccountProblem fault) {
        faults.put(entry, fault);
    }

    /** Denies all reads except to the search account. Users cannot even read their own entry. */
    void letOnlySearcherRead() {
        onlySearcherReads = true;
    }

    InMemoryDirectoryServer server() {
        return server;
    }

    /** Returns settings in which users bind directly, with the product's login name format. */
    public DirectorySettings settings() {
        return settings(new DirectorySettings.ByLogin(product.login), NO_DETAILS);
    }

    /** Returns settings in which a search account looks up each user's entry. */
    DirectorySettings searching() {
        return settings(
                new DirectorySettings.BySearch(Optional.of(SEARCHER), "(|(sAMAccountName={})(uid={}))"), NO_DETAILS);
    }

    public DirectorySettings settings(DirectorySettings.Lookup people, DirectorySettings.AttributeMapping details) {
        var servers = DirectorySettings.Servers.of(
                "ldap://127.0.0.1:" + server.getListenPort() + "/" + BASE + "?tls=off", Optional.empty());
        return new DirectorySettings(servers, people, details, BUDGET);
    }

    @Override
    public void close() {
        server.shutDown(true);
    }

    private SearchResultEntry only(Filter filter) throws LDAPException {
        var found = server.search(BASE, SearchScope.SUB, filter).getSearchEntries();
        return found.size() == 1 ? found.getFirst() : null;
    }

    private final class Behaviour extends InMemoryOperationInterceptor {

        /**
         * Resolves a bind name like Active Directory: principal name first, then account name ([MS-ADTS] 5.1.1.1.1).
         */
        @Override
        public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest call) throws LDAPException {
            String name = call.getRequest().getBindDN();
            if (product == DirectoryProduct.ACTIVE_DIRECTORY && name.contains("@")) {
                SearchResultEntry found = only(Filter.createEqualityFilter("userPrincipalName", name));
                if (found == null) {
                    found = only(Filter.createEqualityFilter("sAMAccountName", name.split("@")[0]));
                }
                call.setRequest(new SimpleBindRequest(
                        found == null ? "cn=nobody," + BASE : found.getDN(),
                        call.getRequest().getPassword().getValue()));
            }
        }

        @Override
        public void processSimpleBindResult(InMemoryInterceptedSimpleBindResult call) {
            String name = call.getRequest().getBindDN();
            AccountProblem fault = faults.get(name);
            if (fault != null) {
                call.setResult(product.refusal(call.getMessageID(), fault));
            } else if (call.getResult().getResultCode() == ResultCode.SUCCESS) {
                signedIn.put(call.getConnectionID(), name);
            } else if (product == DirectoryProduct.ACTIVE_DIRECTORY) {
                call.setResult(new BindResult(
                        call.getMessageID(),
                        ResultCode.INVALID_CREDENTIALS,
                        DirectoryProduct.windows("52e"),
                        null,
                        null,
                        null));
            }
        }

        @Override
        public void processExtendedResult(InMemoryInterceptedExtendedResult call) {
            if (!call.getRequest().getOID().equals(WhoAmIExtendedRequest.WHO_AM_I_REQUEST_OID)) {
                return;
            }
            String entry = signedIn.getOrDefault(call.getConnectionID(), "");
            call.setResult(
                    switch (product) {
                        case ACTIVE_DIRECTORY -> identity(call.getMessageID(), "u:EXAMPLE\\" + account(entry));
                        case OPENLDAP -> identity(call.getMessageID(), "dn:" + entry);
                        case DS_389 -> identity(call.getMessageID(), "dn: " + entry);
                        case FREEIPA ->
                            new ExtendedResult(
                                    new LDAPException(ResultCode.PROTOCOL_ERROR, "unsupported extended operation"));
                    });
        }

        private String account(String entry) {
            try {
                return server.getEntry(entry).getAttributeValue("sAMAccountName");
            } catch (LDAPException e) {
                throw new IllegalStateException(e);
            }
        }

        private static ExtendedResult identity(int message, String identity) {
            return new ExtendedResult(
                    message, ResultCode.SUCCESS, null, null, null, null, new ASN1OctetString(identity), null);
        }

        /** Returns an empty result for forbidden reads, as real directories do, and resolves nested groups. */
        @Override
        public void processSearchRequest(InMemoryInterceptedSearchRequest call) throws LDAPException {
            SearchRequest request = call.getRequest().duplicate();
            if (onlySearcherReads && !SEARCHER.name().equals(signedIn.get(call.getConnectionID()))) {
                request.setFilter("(objectClass=nothing)");
                call.setRequest(request);
            } else if (product == DirectoryProduct.ACTIVE_DIRECTORY
                    && request.getFilter().toString().contains("1.2.840.113556.1.4.1941:=")) {
                String filter = request.getFilter().toString();
                String member = filter.replaceAll(".*1\\.2\\.840\\.113556\\.1\\.4\\.1941:=([^)]*)\\).*", "$1");
                request.setFilter(groupsOf(member).contains(request.getBaseDN()) ? "(objectClass=*)" : "(a=b)");
                call.setRequest(request);
            }
        }

        private TreeSet<String> groupsOf(String member) throws LDAPException {
            var all = new TreeSet<String>();
            for (SearchResultEntry each : server.search(
                            BASE, SearchScope.SUB, Filter.createEqualityFilter("member", member))
                    .getSearchEntries()) {
                all.add(each.getDN());
                all.addAll(groupsOf(each.getDN()));
            }
            return all;
        }
    }
}
