#include "process/process_people.h"

#include "app/court/court_filing_rules.h"
#include "app/people/second_factor.h"
#include "base/beijing.h"
#include "host/host.h"
#include "process/court_config.h"
#include "process/directory_config.h"
#include "process/process.h"
#include "store/people/stand_in.h"

static bool config_requires_named_user_accounts(const struct config *c)
{
    return strcmp(config_text(c, "people"), "named") == 0;
}

enum gz_err process_people_are_named(const struct config *c, struct db *db, bool *out)
{
    enum staff_sign_in_mode stored;
    TRY(staff_sign_in_mode_get(db, &stored));
    *out = stored == SIGN_IN_NAMED_ACCOUNTS || config_requires_named_user_accounts(c);
    return GZ_OK;
}

static enum gz_err read_whether_sandbox_is_configured(const struct config *c, bool is_court,
                                                      bool *out)
{
    DEFER(court_rules_close) struct court_filing_rule_versions *rules = NULL;
    DEFER(buf_fini) struct buf                                  why = {0};
    if (is_court) TRY(court_rules_open(config_text(c, "policies"), &rules, &why));
    *out = is_court ? court_rules_in_force_on(rules, date_in_beijing(clock_now()))->is_sandbox
                    : process_is_set(c, "sandbox");
    return GZ_OK;
}

/* Returns true for a demonstration installation, recognised by the origin name in its genesis
 * file. */
static bool is_demo_installation(const struct process_genesis *g)
{
    return bytes_starts(bytes_str(g->origin), BYTES_LIT("guzheng/demo-")) ||
           bytes_starts(bytes_str(g->origin), BYTES_LIT("guzheng/chain-"));
}

enum gz_err process_set_totp_issuer(const struct config *c)
{
    DEFER(process_genesis_fini) struct process_genesis genesis = {0};
    const bool is_court = config_source(c).rows == court_config;
    bool       is_sandbox;
    TRY(process_read_genesis(config_text(c, "genesis"), &genesis));
    TRY(read_whether_sandbox_is_configured(c, is_court, &is_sandbox));
    totp_set_issuer_name(&(struct totp_issuer){config_text(c, "organisation"), is_court,
                                               is_sandbox || is_demo_installation(&genesis)});
    return GZ_OK;
}

enum gz_err process_people_open(const struct config *c, struct db_pool *pool,
                                const struct vault *identity)
{
    DB_SESSION(db, pool);
    bool is_named;
    TRY(process_set_totp_issuer(c));
    TRY(process_people_are_named(c, db, &is_named));
    const bool is_bank = config_source(c).rows != court_config;
    for (size_t i = 0; is_bank && i < config_count(c, "stand_ins"); i++)
        stand_in_appoint(config_text_at(c, "stand_ins", i));
    real_name_login_configure(is_named, identity);
    real_name_login_set_database_pool(pool);
    TRY(ldap_config_apply(c));
    TRY(staff_ldap_start_monitoring());
    /* Save in the database that staff need personal accounts. If this write fails, the process must
     * still start; the first sign-in repeats the write. */
    const enum gz_err e = is_named ? store_that_real_names_are_required(db, clock_now()) : GZ_OK;
    if (e != GZ_OK) log_line(LOG_WARNING, "people", "named mode is not stored: %s", err_name(e));
    return GZ_OK;
}

void process_people_close(void)
{
    staff_ldap_stop_monitoring();
}
