package dlsms.feature.account;

import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.Strictness;
import dlsms.integration.ldap.UniversityDirectory;
import java.util.Optional;

/** The sign-in methods of test nodes. */
public final class SignInConfigs {

    /** Those of a node with {@code --sample-data}. */
    public static final Access.SignInConfig TRIAL =
            trial(Optional.empty(), Optional.empty(), PasswordSignInScope.EVERYBODY);

    /** Those of a node without options. */
    public static final Access.SignInConfig DEFAULT = withoutRegistration(Strictness.DEFAULT);

    public static final Access.SignInConfig STRICT = withoutRegistration(Strictness.STRICT);

    private SignInConfigs() {}

    public static Access.SignInConfig trial(
            Optional<OidcAuthenticator> university,
            Optional<UniversityDirectory> directory,
            PasswordSignInScope passwords) {
        return new Access.SignInConfig(
                university, directory, Optional.empty(), Optional.empty(), passwords, Strictness.TRIAL);
    }

    private static Access.SignInConfig withoutRegistration(Strictness strictness) {
        return new Access.SignInConfig(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                PasswordSignInScope.KNOWN,
                strictness);
    }
}
