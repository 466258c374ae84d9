package dlsms.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/** Marks a test that opens pages in Chromium. It runs in {@code bin/check --all}, where Chromium is installed. */
@Tier.All
@EnabledIf(value = "dlsms.browser.Browser#isThere", disabledReason = "needs Chromium")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface NeedsBrowser {}
