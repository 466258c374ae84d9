package dlsms.feature.account;

import dlsms.integration.auth.AttemptLimiter;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.integration.auth.Tokens;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.service.AccountOwnerMailer;
import dlsms.service.CallGuard;
import dlsms.service.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sign-in and permission checks. All APIs share one instance, so they all refuse the same calls. */
public record Access(CallGuard guard, SignInFlow logIns, Accounts accounts, Tokens tokens, AttemptLimiter attempts) {

    /**
     * The configured sign-in methods.
     *
     * @param university the university's account service, if any
     * @param directory the university's directory, which checks passwords, if any
     * @param cas the university's CAS server, if any
     * @param proxy a web server that signs people in, if any
     * @param passwords who may use a password that the library stores
     */
    public record SignInConfig(
            Optional<OidcAuthenticator> university,
            Optional<UniversityDirectory> directory,
            Optional<CasServer> cas,
            Optional<SignInProxy> proxy,
            PasswordSignInScope passwords,
            Strictness strictness) {

        public boolean isStrict() {
            return strictness == Strictness.STRICT;
        }

        /** Returns whether any service of the university signs people in. */
        boolean hasUniversitySignIn() {
            return directory.isPresent() || !universityPages().isEmpty();
        }

        /** Returns the paths of the pages that redirect browsers to the university's sign-in services. */
        public List<String> universityPages() {
            return Stream.of(
                            university.map(each -> OidcAuthenticator.SIGN_IN_PATH),
                            cas.map(each -> CasServer.SIGN_IN_PATH),
                            proxy.map(each -> SignInProxy.SIGN_IN_PATH))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /**
     * @param allowUnauthenticated whether a caller without a token may call the original system's methods as staff
     */
    public static Access of(
            Gateway gateway,
            Tokens tokens,
            Passwords passwords,
            SignInConfig signIn,
            AccountOwnerMailer mailer,
            boolean allowUnauthenticated) {
        var attempts = new AttemptLimiter(System::nanoTime);
        var accounts = new Accounts(gateway, passwords, mailer, signIn.strictness());
        var guard = new CallGuard(gateway, tokens, attempts, allowUnauthenticated, signIn.strictness());
        var secondFactors = new SecondFactors(gateway, guard, mailer);
        var logIns = new SignInFlow(accounts, secondFactors, passwords, attempts, tokens, guard.sessions(), signIn);
        return new Access(guard, logIns, accounts, tokens, attempts);
    }
}
