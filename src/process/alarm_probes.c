#include "process/alarm_probes.h"

#include "app/outage.h"
#include "consortium/block_governance.h"
#include "host/alarm_persistence.h"
#include "host/host.h"
#include "host/metric_registry.h"
#include "log/sent_journal.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/found_filing.h"
#include "store/litigation/loan_history_cache.h"
#include "witness/member_watch.h"
#include "witness/witness_clock.h"

enum {
    /* The consensus engine starts after its node, so its first answer may take this long. */
    ENGINE_START_MS = 30 * 1000,
    /* How long a submission to the chain may wait to be included in a block before an alarm is
     * raised. This is longer than one consensus round, because a round fails if its proposer is
     * absent. */
    BLOCK_WAIT_MS = 8 * 1000,
    /* An engine that says it has caught up may still lack the last blocks. */
    LAST_BLOCKS_MS = 10 * 1000,
};

/* The chain's member organisations for which one alarm condition currently holds. */
struct chain_member_names {
    size_t      n;
    const char *names[POLICY_MEMBERS_MAX + 1];
};

static void add_member_name_if_affected(bool is_affected, const char *name,
                                        struct chain_member_names *list)
{
    if (is_affected && list->n < COUNT_OF(list->names)) list->names[list->n++] = name;
}

static void set_alarm_for_exactly_these_members(enum alarm_code                  code,
                                                const struct chain_member_names *list)
{
    alarm_raise_only_for_subjects(code, list->names, list->n);
}

static bool is_member_frozen_or_suspended(enum log_standing membership)
{
    return membership == LOG_FROZEN || membership == LOG_SUSPENDED;
}

/* Ends an alarm with an automatic note, because someone has resolved its cause elsewhere. */
static void auto_acknowledge_alarm(enum alarm_code code, const char *subject, const char *text)
{
    (void)!alarm_acknowledge_with_note(
        &(struct alarm_operator_note){code, subject, "guzheng", text});
}

/* --- Alarms of a bank or court platform ------------------------------------------------------- */

static void update_alarms_about_cosigning_courts(struct bank_alarms *a)
{
    struct members_seen       seen = {0};
    struct log_status         log;
    struct chain_member_names away = {0}, restricted = {0}, refusing = {0};
    member_watch_get(a->bank->members, &seen);
    log_service_status(a->bank->log, &log);
    for (const struct polled_witness_status *m = seen.members; m < seen.members + seen.n; m++) {
        const bool is_away =
            !m->is_reachable && (clock_now().s - m->unreachable_since_s) * 1000 >= ALARM_GRACE_MS;
        add_member_name_if_affected(is_away && m->membership_state != LOG_REMOVED, m->name, &away);
        add_member_name_if_affected(is_member_frozen_or_suspended(m->membership_state), m->name,
                                    &restricted);
    }
    for (size_t i = 0; i < log.witnesses_n; i++)
        add_member_name_if_affected(log.witnesses[i].refused, log.witnesses[i].name, &refusing);
    const bool lacks_quorum = seen.n > 0 && !seen.has_quorum;
    alarm_set_if(ALARM_QUORUM_LOST, "",
                 alarm_condition_has_lasted(lacks_quorum, ALARM_GRACE_MS, &a->no_quorum_ms));
    alarm_set_if(ALARM_COSIGN_LATE, "", !lacks_quorum && seen.waits_since != 0);
    set_alarm_for_exactly_these_members(ALARM_COURT_AWAY, &away);
    set_alarm_for_exactly_these_members(ALARM_MEMBER_RESTRICTED, &restricted);
    set_alarm_for_exactly_these_members(ALARM_COURT_REFUSES_LOG, &refusing);
}

/* Clears the alarm about filings that the court has but the bank's database lacks, once staff have
 * dealt with all of them. Such filings appear after the bank restores a backup. */
static enum gz_err end_alarm_on_filings_known_only_to_court(struct bank_alarms *a, struct db *db)
{
    uint64_t all, settled;
    TRY(filings_known_only_to_court_get_counts(db, &all, &settled));
    if (a->has_read_store && settled == all && settled > a->found_settled)
        auto_acknowledge_alarm(ALARM_FILING_FOREIGN, "", "各件都已接管，或已由人核实");
    a->found_settled = settled;
    return GZ_OK;
}

static enum gz_err update_bank_database_alarms(struct bank_alarms *a, struct db *db)
{
    const struct alarm_transition_counts screening =
        alarm_get_transition_counts(ALARM_SCREENING_FAILED);
    bool has_cause = false;
    TRY(any_filing_has_todo_task(db, FILING_TASK_STUCK, &has_cause));
    alarm_set_if(ALARM_FILING_STUCK, "", has_cause);
    TRY(any_filing_has_todo_task(db, FILING_TASK_VANISHED, &has_cause));
    alarm_set_if(ALARM_FILING_VANISHED, "", has_cause);
    /* The query for failed deadline calculations reads a row for every loan, so run it only at
     * start-up and while the alarm about such failures is active. */
    if (!a->has_read_store || screening.raised > screening.ended) {
        TRY(cached_history_any_refresh_failed(db, &has_cause));
        alarm_set_if(ALARM_SCREENING_FAILED, "deadlines", has_cause);
    }
    return end_alarm_on_filings_known_only_to_court(a, db);
}

static enum gz_err update_database_alarms(struct bank_alarms *a)
{
    DB_SESSION(db, a->bank->pool);
    return a->probe_store == NULL ? update_bank_database_alarms(a, db) : a->probe_store(a->ctx, db);
}

/* Updates the alarms of a bank or court platform. If the database cannot be read, the alarms that
 * depend on it stay unchanged, and the read error raises its own alarm. */
static void update_bank_or_court_platform_alarms(void *ctx)
{
    struct bank_alarms *a = ctx;
    (void)witness_clock_state(a->bank->clock);
    update_alarms_about_cosigning_courts(a);
    if (clock_monotonic_ms() < a->store_due_ms || outage_is_on()) return;
    a->has_read_store |= update_database_alarms(a) == GZ_OK;
    a->store_due_ms = clock_monotonic_ms() + ALARM_PROBE_MS;
}

enum gz_err bank_alarms_open(const struct config *config, const struct bank *bank,
                             struct bank_alarms *out)
{
    static const char *const places[] = {"database", "identity_database", "vault_folder",
                                         "identity_folder", NULL};
    static const char *const vault_places[] = {"vault_folder", "identity_folder", NULL};
    static const char *const far_places[] = {"journal_folder", "backup_folder", NULL};

    const bool is_platform = out->probe_store != NULL;
    const bool has_witness = is_platform && config_text(config, "node_url")[0] == 0;

    const struct alarm_watch_options o = {
        .process = is_platform ? "court" : "bank",
        .config = config,
        .data_path_settings = config_text(config, "database_url")[0] == 0 ? places : vault_places,
        .backup_path_settings = far_places,
        .relayed_process = has_witness ? "witness" : "node",
        .relayed_url = config_text(config, has_witness ? "mirror_url" : "node_url"),
        .ctx = out,
        .probe = update_bank_or_court_platform_alarms};
    out->bank = bank;
    return alarm_watch_open(&o, &out->watch);
}

/* --- Alarms of a witness ---------------------------------------------------------------------- */

/* Raises an alarm for each log that the witness has stopped cosigning. The call to witness_status
 * also checks the machine's clock. */
static void update_witness_alarms(void *ctx)
{
    for (size_t i = 0; i < witness_count_logs(ctx); i++) {
        struct witness_log_status s;
        witness_status(ctx, i, &s);
        if (s.is_stopped || !s.is_restored)
            alarm_set_if(ALARM_COSIGN_STOPPED, s.origin, s.is_stopped);
    }
}

enum gz_err witness_alarms_open(const struct config *config, struct witness *witness,
                                struct alarm_watch **out)
{
    const struct alarm_watch_options o = {.process = "witness",
                                          .config = config,
                                          .takes_note_files = true,
                                          .ctx = witness,
                                          .probe = update_witness_alarms};
    return alarm_watch_open(&o, out);
}

/* --- Alarms of a chain node ------------------------------------------------------------------- */

/* Raises the alarms about unreachable chain members and a lost quorum. The quorum is more than two
 * thirds of the voting members. A submission that waits too long for a block also counts as a lost
 * quorum, because a node can be reachable while its consensus engine is down. */
static void update_member_and_quorum_alarms(struct node_alarms                  *a,
                                            const struct cosign_exchange_status *x)
{
    struct block_log         *log = chain_node_log(a->node);
    struct block_log_status   status;
    struct chain_member_names away = {0}, restricted = {0};
    unsigned                  silent_voters = 0;
    block_log_status(log, &status);
    for (size_t i = 0; i < x->members_n; i++) {
        const char             *name = x->members[i].name;
        const enum log_standing membership = block_log_standing(log, name);
        const bool              is_silent = !x->members[i].is_reached && membership != LOG_REMOVED;
        add_member_name_if_affected(
            alarm_condition_has_lasted(is_silent, ALARM_GRACE_MS, &a->away_ms[i]), name, &away);
        add_member_name_if_affected(is_member_frozen_or_suspended(membership), name, &restricted);
        silent_voters += is_silent && membership != LOG_SUSPENDED;
    }
    const bool lacks_quorum = silent_voters > 0 && 3 * silent_voters >= status.voters;
    const bool waits = status.waiting > 0 && status.height == a->height && !status.is_missing;
    const bool has_no_block = alarm_condition_has_lasted(waits, BLOCK_WAIT_MS, &a->no_block_ms);
    a->height = status.height;
    metric_set(METRIC_BLOCK_HEIGHT, "", (int64_t)status.height);
    metric_set(METRIC_SUBMISSIONS_WAITING, "", (int64_t)status.waiting);
    metric_set(METRIC_VOTERS_SILENT, "", silent_voters);
    alarm_set_if(ALARM_QUORUM_LOST, "",
                 alarm_condition_has_lasted(lacks_quorum, ALARM_GRACE_MS, &a->no_quorum_ms) ||
                     has_no_block);
    add_member_name_if_affected(status.is_below_minimum, "", &restricted);
    set_alarm_for_exactly_these_members(ALARM_COURT_AWAY, &away);
    set_alarm_for_exactly_these_members(ALARM_MEMBER_RESTRICTED, &restricted);
}

/* A member without a bank or platform never rebuilds `submitted`. So a restored node stops waiting
 * for it once it holds the whole chain and finds nothing in its own name. */
static void end_needless_wait_for_sender(struct node_alarms *a, bool has_caught_up)
{
    const char *submitted = config_text(a->config, "submitted");
    struct hash body;
    if (!alarm_condition_has_lasted(has_caught_up, LAST_BLOCKS_MS, &a->caught_up_ms) ||
        a->has_judged_wait || submitted[0] == 0)
        return;
    a->has_judged_wait = true;
    if (chain_find(block_log_chain(chain_node_log(a->node)),
                   bytes_str(config_text(a->config, "organisation")), 1, &body, &(uint64_t){0},
                   &(uint32_t){0}) == GZ_MISSING)
        (void)!sent_journal_end_wait(submitted);
}

/* A node that is still catching up may not have read the vote for its keys, so it is not judged. */
static void update_node_keys_alarm(struct node_alarms *a, bool has_caught_up)
{
    const enum node_keys keys = chain_node_keys(a->node);
    const bool           lacks_keys = keys != NODE_KEYS_FIT;
    if (alarm_condition_has_lasted(lacks_keys && has_caught_up, LAST_BLOCKS_MS, &a->other_keys_ms))
        alarm_set_level(ALARM_KEYS_NOT_IN_FORCE, "",
                        keys == NODE_KEYS_WRONG ? ALARM_RED : ALARM_ORANGE);
    if (!lacks_keys) alarm_clear(ALARM_KEYS_NOT_IN_FORCE, "");
}

static void update_consensus_engine_alarm(struct node_alarms *a)
{
    struct engine_status engine;
    const bool           answers = engine_status(chain_node_engine(a->node), &engine) == GZ_OK;
    a->has_met_engine |= answers;
    const int64_t grace_ms = a->has_met_engine ? ALARM_GRACE_MS : ENGINE_START_MS;
    const bool    is_silent = alarm_condition_has_lasted(!answers, grace_ms, &a->no_engine_ms);
    alarm_set_if(ALARM_ENGINE_STALLED, "", is_silent || chain_node_stands_still(a->node));
    end_needless_wait_for_sender(a, answers && !engine.is_catching_up && engine.peers > 1);
    update_node_keys_alarm(a, answers && !engine.is_catching_up);
}

/* Clears the alarms about a chain member's misbehaviour once the operator has moved the proof files
 * out of the `evidence` folder. This also works if the files were moved while the node was down. */
static void end_resolved_misbehaviour_alarms(const struct node_alarms *a)
{
    static const enum alarm_code proven[] = {ALARM_LOG_CONTRADICTED, ALARM_CHAIN_CONFLICT,
                                             ALARM_KEY_MISUSED};
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    if (chain_node_count_proofs(a->node) > 0) {
        for (size_t i = 0; i < COUNT_OF(proven); i++)
            alarm_mark_as_having_supporting_files(proven[i]);
        return;
    }
    if (alarm_list_init(&list) != GZ_OK) return;
    for (const struct alarm *b = list.alarms; b < list.alarms + list.n; b++)
        if (b->has_evidence)
            auto_acknowledge_alarm(b->code, b->subject, "证据已移出 evidence 目录");
}

static void update_chain_node_alarms(void *ctx)
{
    struct node_alarms           *a = ctx;
    struct cosign_exchange_status exchange;
    /* Besides reading the cosigning status, this call checks the machine's clock. */
    chain_node_exchange(a->node, &exchange);
    alarm_set_if(ALARM_COSIGN_STOPPED, "", exchange.is_stopped);
    update_member_and_quorum_alarms(a, &exchange);
    end_resolved_misbehaviour_alarms(a);
    update_consensus_engine_alarm(a);
}

enum gz_err node_alarms_open(const struct config *config, struct chain_node *node,
                             struct node_alarms *out)
{
    const struct alarm_watch_options o = {.process = "node",
                                          .config = config,
                                          .takes_note_files = true,
                                          .ctx = out,
                                          .probe = update_chain_node_alarms};
    out->node = node;
    out->config = config;
    return alarm_watch_open(&o, &out->watch);
}
