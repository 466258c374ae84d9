package dlsms.integration.auth;

import java.util.ArrayList;
import java.util.List;

/** Checks the settings of one sign-in method, as far as that is possible without a user signing in. */
public interface SignInCheck {

    /**
     * Returns the name of the sign-in method and its service, such as {@code OpenID Connect at
     * https://login.example.org}.
     */
    String description();

    /** Runs the check. Blocks while waiting for the service. */
    Findings run();

    /**
     * The result of a check, as sentences for operators.
     *
     * @param problems the errors that prevent sign-ins, and how to fix them
     * @param notes what works, and what must be checked by hand
     */
    record Findings(List<String> problems, List<String> notes) {

        public Findings() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }
}
