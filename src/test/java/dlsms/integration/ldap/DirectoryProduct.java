package dlsms.integration.ldap;

import static dlsms.integration.ldap.FakeDirectory.BASE;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Control;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyErrorType;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyResponseControl;
import dlsms.integration.auth.AccountProblem;

/** The LDAP server products that universities use, and their differences. */
public enum DirectoryProduct {
    /** Also accepts the principal name for sign-in, and answers "Who am I?" with {@code u:EXAMPLE\name}. */
    ACTIVE_DIRECTORY("{}@example.org", "cn=%s,cn=Users," + BASE, "sAMAccountName"),
    OPENLDAP("uid={},ou=people," + BASE, "uid=%s,ou=people," + BASE, "uid"),
    /** Supports the "Who am I?" operation only if its plug-in is enabled. */
    FREEIPA("uid={},cn=users,cn=accounts," + BASE, "uid=%s,cn=users,cn=accounts," + BASE, "uid"),
    /** Puts a space between {@code dn:} and the name in its "Who am I?" response. */
    DS_389("uid={},ou=People," + BASE, "uid=%s,ou=People," + BASE, "uid");

    /** The value for {@code --ldap-login}. */
    public final String login;

    /** The attribute that holds the account name. */
    final String id;

    private final String entry;

    DirectoryProduct(String login, String entry, String id) {
        this.login = login;
        this.entry = entry;
        this.id = id;
    }

    String entry(String name) {
        return String.format(entry, name);
    }

    /** Returns the product's bind result for an account with the given fault. */
    BindResult refusal(int message, AccountProblem fault) {
        return switch (this) {
            case ACTIVE_DIRECTORY ->
                refusal(
                        message,
                        ResultCode.INVALID_CREDENTIALS,
                        windows(
                                switch (fault) {
                                    case LOCKED -> "775";
                                    case CLOSED -> "533";
                                    case PASSWORD_EXPIRED -> "773";
                                }));
            case OPENLDAP -> // OpenLDAP uses one error for both locked and closed accounts
                refusal(
                        message,
                        ResultCode.INVALID_CREDENTIALS,
                        null,
                        new PasswordPolicyResponseControl(
                                null,
                                -1,
                                fault == AccountProblem.PASSWORD_EXPIRED
                                        ? PasswordPolicyErrorType.PASSWORD_EXPIRED
                                        : PasswordPolicyErrorType.ACCOUNT_LOCKED));
            case FREEIPA, DS_389 -> refusal389(message, fault);
        };
    }

    private BindResult refusal389(int message, AccountProblem fault) {
        return switch (fault) {
            case LOCKED ->
                this == FREEIPA
                        ? refusal(message, ResultCode.UNWILLING_TO_PERFORM, "Too many failed logins.\n")
                        : refusal(
                                message,
                                ResultCode.CONSTRAINT_VIOLATION,
                                "Exceed password retry limit. Please try later.");
            case CLOSED ->
                refusal(message, ResultCode.UNWILLING_TO_PERFORM, "Account inactivated. Contact system administrator.");
            case PASSWORD_EXPIRED -> refusal(message, ResultCode.INVALID_CREDENTIALS, "password expired!");
        };
    }

    private static BindResult refusal(int message, ResultCode code, String text, Control... controls) {
        return new BindResult(message, code, text, null, null, controls);
    }

    static String windows(String number) {
        return "80090308: LdapErr: DSID-0C090447, comment: AcceptSecurityContext error, data " + number + ", v3839";
    }
}
