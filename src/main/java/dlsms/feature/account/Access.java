package dlsms.feature.account;

import dlsms.integration.auth.AttemptLimiter;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.PasswordUse;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Tokens;
import dlsms.integration.auth.UniversityAccounts;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.service.CallGuard;
import dlsms.service.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sign-in and permissions. All interfaces share one instance, so that all refuse the same. */
public record Access(CallGuard guard, LogIns logIns, Accounts accounts, Tokens tokens, AttemptLimiter attempts) {

    /**
     * How people sign in.
     *
     * @param university its account service, where there is one
     * @param directory which knows people's passwords, where there is one
     * @param cas its CAS server, where there is one
     * @param proxy a web server that signs people in, where there is one
     * @param passwords those that the library keeps
     */
    public record SignIn(
            Optional<UniversityAccounts> university,
            Optional<UniversityDirectory> directory,
            Optional<CasServer> cas,
            Optional<SignInProxy> proxy,
            PasswordUse passwords) {

        public static final SignIn BY_PASSWORD = new SignIn(Optional.empty(), Optional.empty(), PasswordUse.EVERYBODY);

        public SignIn(
                Optional<UniversityAccounts> university,
                Optional<UniversityDirectory> directory,
                PasswordUse passwords) {
            this(university, directory, Optional.empty(), Optional.empty(), passwords);
        }

        /** The pages that send browsers to the university's services. */
        public List<String> universityPages() {
            return Stream.of(
                            university.map(each -> UniversityAccounts.PAGE),
                            cas.map(each -> CasServer.PAGE),
                            proxy.map(each -> SignInProxy.PAGE))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /** Where everybody signs in with a password. */
    public static Access of(Gateway gateway, Tokens tokens, Passwords passwords, boolean allowUnauthenticated) {
        return of(gateway, tokens, passwords, SignIn.BY_PASSWORD, allowUnauthenticated);
    }

    /** @param allowUnauthenticated who shows no token may do everything: for clients of the original system only */
    public static Access of(
            Gateway gateway, Tokens tokens, Passwords passwords, SignIn signIn, boolean allowUnauthenticated) {
        var attempts = new AttemptLimiter(System::nanoTime);
        var accounts = new Accounts(gateway, passwords);
        return new Access(
                new CallGuard(gateway, tokens, attempts, allowUnauthenticated),
                new LogIns(accounts, passwords, attempts, tokens, signIn),
                accounts,
                tokens,
                attempts);
    }
}
