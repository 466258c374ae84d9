package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyErrorType;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyResponseControl;
import dlsms.integration.auth.AccountFault;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines why a directory refused a bind. Active Directory gives the reason as a number in the message, 389
 * Directory Server and FreeIPA use result codes and messages, and OpenLDAP uses the control from
 * draft-behera-ldap-password-policy.
 */
final class SignInRefusal {

    /** Matches the Windows error code in a message such as {@code AcceptSecurityContext error, data 775, v3839}. */
    private static final Pattern WINDOWS = Pattern.compile("\\bdata ([0-9a-f]{3,8})\\b");

    private static final Pattern EXPIRED_PASSWORD = Pattern.compile("password (has |is )?expired|new password");
    private static final Pattern CLOSED = Pattern.compile("inactiv|expired|disabled");

    private SignInRefusal() {}

    /** @param result the result of a failed bind */
    static DirectoryAnswer of(LDAPResult result) {
        String text =
                Optional.ofNullable(result.getDiagnosticMessage()).orElse("").toLowerCase(Locale.ROOT);
        String why = result.getResultCode() + ": " + text.strip();
        Optional<AccountFault> fault = switch (result.getResultCode().intValue()) {
            case ResultCode.INVALID_CREDENTIALS_INT_VALUE -> byNumber(text).or(() -> byPolicy(result));
            case ResultCode.CONSTRAINT_VIOLATION_INT_VALUE -> Optional.of(byText(text, AccountFault.LOCKED));
            case ResultCode.UNWILLING_TO_PERFORM_INT_VALUE -> Optional.of(byText(text, AccountFault.CLOSED));
            default -> Optional.empty();
        };
        return fault.<DirectoryAnswer>map(each -> new DirectoryAnswer.Closed(each, why))
                .orElseGet(() -> isWrong(result.getResultCode())
                        ? new DirectoryAnswer.Wrong()
                        : new DirectoryAnswer.Silent(why));
    }

    /**
     * Returns the error in the password policy control, if any. Even a successful bind may report an error, because a
     * directory accepts an expired password so that it can be changed.
     */
    static Optional<AccountFault> byPolicy(LDAPResult result) {
        PasswordPolicyErrorType error;
        try {
            var policy = PasswordPolicyResponseControl.get(result);
            error = policy == null ? null : policy.getErrorType();
        } catch (LDAPException e) {
            return Optional.empty(); // ignore a malformed control
        }
        return switch (error) {
            case ACCOUNT_LOCKED -> Optional.of(AccountFault.LOCKED);
            case PASSWORD_EXPIRED, CHANGE_AFTER_RESET -> Optional.of(AccountFault.PASSWORD_EXPIRED);
            case null, default -> Optional.empty();
        };
    }

    private static Optional<AccountFault> byNumber(String text) {
        Matcher number = WINDOWS.matcher(text);
        return switch (number.find() ? number.group(1) : "") {
            case "775" -> Optional.of(AccountFault.LOCKED);
            case "530", "531", "533", "701" -> Optional.of(AccountFault.CLOSED);
            case "532", "773" -> Optional.of(AccountFault.PASSWORD_EXPIRED);
            default ->
                EXPIRED_PASSWORD.matcher(text).find() ? Optional.of(AccountFault.PASSWORD_EXPIRED) : Optional.empty();
        };
    }

    /** @param usual the fault to return if the message is not recognized */
    private static AccountFault byText(String text, AccountFault usual) {
        if (EXPIRED_PASSWORD.matcher(text).find()) {
            return AccountFault.PASSWORD_EXPIRED;
        }
        if (text.contains("lock") || text.contains("too many")) {
            return AccountFault.LOCKED;
        }
        return CLOSED.matcher(text).find() ? AccountFault.CLOSED : usual;
    }

    /**
     * Returns whether the code means wrong credentials. For an unknown name or an entry without a password, some
     * directories return a code other than "invalid credentials".
     */
    private static boolean isWrong(ResultCode code) {
        return code == ResultCode.INVALID_CREDENTIALS
                || code == ResultCode.NO_SUCH_OBJECT
                || code == ResultCode.INVALID_DN_SYNTAX
                || code == ResultCode.INAPPROPRIATE_AUTHENTICATION;
    }
}
