/* The server process `guzheng court`, which receives filings for a court and records evidence on
 * the chain in the court's name. It keeps a local copy of the chain, updated from the court's chain
 * server. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "api/chain_routes.h"
#include "api/command_socket_auth.h"
#include "api/court/case_system_manual_tasks.h"
#include "api/court/court_staff_commands.h"
#include "api/court/restore_from_chain_routes.h"
#include "api/court/court_staff_pages.h"
#include "api/court/filing_api_errors.h"
#include "api/court/filing_api_routes.h"
#include "api/court/mediation_statement_page.h"
#include "api/court/case_file_list_page.h"
#include "api/court/operative_part_page.h"
#include "api/court/judgment_drafting_page.h"
#include "api/court/joint_hearing_page.h"
#include "api/operation/alarm_control.h"
#include "api/people/staff_accounts_page.h"
#include "app/court/filing_text_cache.h"
#include "app/evidence/restore_submitted.h"
#include "app/scanned_decision.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "app/open_vaults.h"
#include "app/record/restored_backup.h"
#include "app/verify/known_kinds.h"
#include "base/beijing.h"
#include "host/file.h"
#include "host/host.h"
#include "jobs/alarm_message_job.h"
#include "jobs/court_platform_jobs.h"
#include "jobs/publish_job.h"
#include "jobs/upkeep_jobs.h"
#include "jobs/wal_job.h"
#include "log/sent_journal.h"
#include "process/commands.h"
#include "process/court_config.h"
#include "process/device_keys.h"
#include "process/expiry_watch.h"
#include "process/node_urls.h"
#include "process/outage_watch.h"
#include "process/pages.h"
#include "process/pair.h"
#include "process/pair_config.h"
#include "process/defendant_portal_listener.h"
#include "process/court_platform_alarms.h"
#include "process/process.h"
#include "process/process_audit.h"
#include "process/process_backup.h"
#include "process/process_clock.h"
#include "process/process_journal.h"
#include "process/process_people.h"
#include "process/process_store.h"
#include "process/reference_file.h"
#include "process/reminder_ways.h"
#include "store/court/filing_list_index.h"
#include "store/court/filing_file_upload.h"

enum { FOLDER_MODE = 0700, DESK_THREADS = 4, URL_SIZE = PROCESS_URL_MAX + 80 };

static const char usage[] =
    "usage: guzheng court --config FILE\n"
    "  法院受理平台：收取申请、出具回执、以法院自己的链上副本核验证据；前台运行，SIGTERM 正常结束。\n"
    "配置文件 FILE (YAML) 的各项：\n";

/* The state of the court platform's process. The fields are opened in this order, and closed in
 * reverse. */
struct court_platform_process {
    struct config                     *config;
    struct process_genesis             genesis;
    struct signer                     *submission_signer, *receipt_signer, *http_signer;
    struct unwrap_key                 *seal_secret;
    struct key                         seal_key;
    struct admitted_filer_key         *admissions;
    size_t                             admissions_n;
    struct identity_provider_keys      identity_keys;
    struct expiry_watch               *expiries;
    struct worker                     *reference_watch;
    struct catalog                    *catalog;
    struct court_filing_rule_versions *rules;
    struct pair                *pair; /* The active/standby pair; NULL on a single machine. */
    json_t                     *directory;
    struct vault               *vaults[SIDES];
    struct db_pool             *pool;
    struct outage_watch         outage;
    struct journal_watch        journal;
    /* The file descriptor whose lock lets only one process submit to the chain; 0: no lock is
     * held. */
    int                         sender;
    struct log_service         *log;
    struct member_watch        *members;
    struct witness_clock_check *clock;
    struct bank                 records;
    struct filing_text_cache   *kept;
    struct filing_list_index   *index;
    struct court                court;
    _Atomic int                 batches;
    struct bank_alarms          alarms;
    struct reminder_channels    channels;
    struct job                 *messenger; /* Sends alarm messages; NULL without mail and chat. */
    /* The database lacks entries that the evidence log has, as after a restore. */
    bool                        is_behind;
    struct wal_job             *wal;
    struct publish_job         *publisher;
    struct process_audit        audit;
    struct job                 *callbacks, *upkeep_job, *file_lister, *case_uploader;
    struct filing_api_state    *site;
    struct case_system_config   cases;
    struct job                 *sandbox;
    /* Talks to the courts' case system; NULL if none is configured. */
    struct job                 *case_system_sync;
    struct court_staff_api_context desk;
    struct process_backup          backup;
    struct http_server            *server, *socket;
    struct command_auth_middleware commands;
    struct pages                   pages;
    struct defendant_listener      parties;
    struct job                    *sweeping;
    char                           parts[PROCESS_PATH_MAX + 8], mirror[URL_SIZE];
};

static void court_platform_process_fini(struct court_platform_process *p)
{
    journal_watch_stop(&p->journal);
    job_close(&p->sweeping);
    expiry_watch_close(&p->expiries);
    worker_stop(&p->reference_watch);
    process_backup_stop(&p->backup);
    defendant_listener_close(&p->parties);
    pages_close(&p->pages);
    http_server_close(&p->socket);
    http_server_close(&p->server);
    process_backup_close(&p->backup);
    filing_api_state_free(&p->site);
    job_close(&p->sandbox);
    job_close(&p->case_system_sync);
    job_close(&p->case_uploader);
    case_system_config_fini(&p->cases);
    job_close(&p->upkeep_job);
    job_close(&p->file_lister);
    job_close(&p->callbacks);
    process_audit_close(&p->audit);
    publish_job_close(&p->publisher);
    job_close(&p->messenger);
    reminder_channels_fini(&p->channels);
    process_people_close();
    alarm_watch_close(&p->alarms.watch);
    wal_job_close(&p->wal);
    filing_text_cache_free(&p->kept);
    filing_list_index_free(&p->index);
    witness_clock_close(&p->clock);
    member_watch_close(&p->members);
    log_service_close(&p->log);
    journal_watch_close(&p->journal);
    outage_watch_close(&p->outage);
    db_pool_close(&p->pool);
    for (size_t i = 0; i < SIDES; i++) vault_close(&p->vaults[i]);
    court_rules_close(&p->rules);
    json_decref(p->directory);
    catalog_close(&p->catalog);
    free(p->admissions);
    unwrap_key_close(&p->seal_secret);
    signer_free(&p->http_signer);
    signer_free(&p->receipt_signer);
    signer_free(&p->submission_signer);
    process_genesis_fini(&p->genesis);
    if (p->sender > 0) file_close(&p->sender);
    pair_close(&p->pair);
    config_free(&p->config);
}

/* --- Starting the court platform: keys, database and listeners -------------------------------- */

static enum gz_err open_evidence_decryption_key(struct court_platform_process *p,
                                                const char                    *organisation)
{
    DEFER(signer_free) struct signer *checked = NULL;
    const char                       *path = config_text(p->config, "seal_key");
    if (path[0] == 0) return GZ_OK;
    TRY(process_say("court", "seal_key 不可用：须是 SM2 私钥，权限 0600",
                    signer_open(path, SUITE_GM, KEY_SEAL, bytes_str(organisation), &checked),
                    &(struct buf){0}));
    p->seal_key = *signer_key(checked);
    return unwrap_key_open(path, &p->seal_secret);
}

/* Opens the court platform's private keys. The key for signing receipts need not be listed in the
 * chain's genesis file, because older genesis files have no such keys. Filers then rely on the key
 * agreed when the court admitted them. */
static enum gz_err open_platform_private_keys(struct court_platform_process *p)
{
    const struct genesis *g = &p->genesis.genesis;
    const char           *organisation = config_text(p->config, "organisation");
    const bool            is_on_chain = config_text(p->config, "node_url")[0] != 0;
    TRY((is_on_chain ? process_open_any_signer : process_open_signer)(
        g, KEY_SUBMISSION, organisation, config_text(p->config, "submission_key"),
        &p->submission_signer));
    TRY(process_open_any_signer(g, KEY_RECEIPT, organisation, config_text(p->config, "receipt_key"),
                                &p->receipt_signer));
    TRY(open_evidence_decryption_key(p, organisation));
    return process_open_any_signer(g, KEY_HTTP, organisation, config_text(p->config, "http_key"),
                                   &p->http_signer);
}

/* Creates the master key file of a new installation. If the database shows that a key was already
 * in use, the file has been lost, and no new key is created. */
static enum gz_err create_master_key_on_first_start(const struct court_platform_process *p,
                                                    struct db *db, struct buf *why)
{
    const struct master_source master = process_master_source(p->config, SIDE_BUSINESS);
    struct vault_state         state;
    if (config_text(p->config, "master_token")[0] != 0 || access(master.path, F_OK) == 0 ||
        vault_state_get(db, SIDE_BUSINESS, &state) != GZ_MISSING)
        return GZ_OK;
    return master_create(&master, why);
}

static enum gz_err open_database_and_encrypted_file_stores(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf why = {0};
    struct db                 *writer = NULL;
    enum gz_err                e = process_open_for_start(p->config, &writer, &why);
    while (outage_watch_awaits(&p->outage, p->config, e, &why))
        e = process_open_for_start(p->config, &writer, &why);
    if (e == GZ_OK) e = db_pool_open(&writer, &p->pool);
    TRY(process_say("court", "数据库无法打开 (database)", e, &why));
    TRY(outage_watch_open(&p->outage, p->pool));
    TRY(journal_watch_open(&p->journal, "court", p->config, p->pool));
    DB_SESSION(db, p->pool);
    TRY(process_say("court", "主密钥 (master_key)", create_master_key_on_first_start(p, db, &why),
                    &why));
    return process_say("court", "保险库无法打开 (vault)",
                       process_open_vaults(p->config, db, p->vaults, &why), &why);
}

/* Locks the file that logs submissions to the chain, so that two processes cannot sign different
 * submissions with the same sequence number. An active/standby pair uses its lease
 * instead, because a frozen process would never release the lock. */
static enum gz_err lock_chain_submission_file(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf none = {0};
    const char                *path = config_text(p->config, "submitted");
    size_t                     n = 0;
    const enum gz_err          e = p->pair != NULL ? GZ_OK : sent_journal_claim(path, &p->sender);
    TRY(process_refuse_second("court", path, e));
    TRY(process_say("court", "已发交易的文件无法写入 (submitted)", e, &none));
    DB_SESSION(db, p->pool);
    return process_say("court", "已发交易的文件无法写入 (submitted)",
                       restore_submitted(db, p->genesis.genesis.suite, path, &n), &none);
}

/* Opens the court platform's local copy of the chain, which is kept up to date from the court's
 * chain node or witness server. */
static enum gz_err open_chain_mirror(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       folder[PROCESS_PATH_MAX + 8], prefix[72];
    const char                *node = config_text(p->config, "node_url");
    const char                *mirror = config_text(p->config, "mirror_url");
    const char                *log = config_text(p->config, "log_url");
    const bool                 is_chain = node[0] != 0, is_log = mirror[0] != 0 && log[0] != 0;
    TRY(process_say("court", "须填写 node_url，或者 mirror_url 与 log_url",
                    is_chain != is_log ? GZ_OK : GZ_MALFORMED, &why));
    TRY(path_join(config_text(p->config, "folder"), "mirror", folder, sizeof folder));
    chain_site_prefix(p->genesis.genesis.origin, prefix);
    /* After a restore the platform may read the log itself, whose paths have no prefix. */
    if (strcmp(mirror, log) == 0) prefix[0] = 0;
    (void)snprintf(p->mirror, sizeof p->mirror, "%s%s", mirror, prefix);
    const struct log_options o = {.folder = folder,
                                  .genesis = buf_bytes(&p->genesis.wire),
                                  .earlier = buf_bytes(&p->genesis.earlier),
                                  .node_url = is_chain ? node : p->mirror,
                                  .spare_nodes = spare_nodes_of(p->config),
                                  .submit_url = is_chain ? NULL : log};
    return process_say("court", "链上副本无法打开 (folder)", log_service_open(&o, &p->log, &why),
                       &why);
}

static void wake_chain_publish_job(void *ctx)
{
    publish_job_wake(((struct court_platform_process *)ctx)->publisher);
}

static void wake_jobs_that_process_filings(void *ctx)
{
    const struct court_platform_process *p = ctx;
    job_wake(p->upkeep_job);
    job_wake(p->file_lister);
    job_wake(p->callbacks);
}

static enum gz_err init_court_context(struct court_platform_process *p)
{
    const struct genesis *g = &p->genesis.genesis;
    TRY(member_watch_open(p->log, g->origin, &p->members));
    TRY(process_open_clock(p->config, g->policy, &p->clock));
    TRY(filing_text_cache_new(&p->kept));
    TRY(filing_list_index_new(&p->index));
    p->records = (struct bank){.suite = g->suite,
                               .organisation = bytes_str(config_text(p->config, "organisation")),
                               .origin = g->origin,
                               .policy_text = g->policy_text,
                               .policy = g->policy,
                               .catalog = p->catalog,
                               .vault = p->vaults[SIDE_BUSINESS],
                               .identity = p->vaults[SIDE_IDENTITY],
                               .log = p->log,
                               .submission_signer = p->submission_signer,
                               .receipt_signer = p->receipt_signer,
                               .submitted_path = config_text(p->config, "submitted"),
                               .clock = p->clock,
                               .members = p->members,
                               .pool = p->pool};
    p->court = (struct court){.records = &p->records,
                              .rules = p->rules,
                              .directory = p->directory,
                              .folder = p->parts,
                              .batches = &p->batches,
                              .kept = p->kept,
                              .index = p->index,
                              .recalculate = claim_from_disclosed_records,
                              .seal_secret = p->seal_secret,
                              .seal_key = p->seal_key,
                              .ctx = p,
                              .recorded = wake_chain_publish_job,
                              .changed = wake_jobs_that_process_filings};
    return GZ_OK;
}

/* Removes encrypted files that a crash left behind and that the database does not refer to. This is
 * skipped if the database is older than the evidence log, as after a restore, because it then does
 * not know all files. */
static enum gz_err remove_orphaned_encrypted_files(struct court_platform_process *p)
{
    uint64_t removed = 0;
    DB_SESSION(db, p->pool);
    TRY(store_is_behind(log_service_chain(p->records.log), p->records.organisation, db,
                        &p->is_behind));
    if (!p->is_behind) TRY(vaults_sweep(p->vaults, db, clock_now(), &removed));
    if (removed > 0)
        log_line(LOG_INFO, "court", "orphans swept count=%llu", (unsigned long long)removed);
    return GZ_OK;
}

static bool court_filing_rules_are_for_sandbox(const struct court *court)
{
    const struct date                today = date_in_beijing(clock_now());
    const struct court_filing_rules *next = court_rules_next_version(court->rules, today);
    return court_rules_in_force_on(court->rules, today)->is_sandbox ||
           (next != NULL && next->is_sandbox);
}

static enum gz_err start_platform_background_jobs(struct court_platform_process *p)
{
    const struct callback_sender callbacks = {.court = &p->court,
                                              .admissions = {p->admissions_n, p->admissions},
                                              .signer = p->http_signer};
    if (reminder_channels_are_configured(&p->channels))
        TRY(JOB_OPEN(alarm_message_job, &p->records, &p->messenger, p->channels,
                     pair_state_folder(p->config)));
    TRY(wal_job_open(p->pool, &p->wal));
    TRY(publish_job_open(&p->records, &p->publisher));
    TRY(process_audit_open(&p->audit, p->config, &p->records, p->publisher, &p->pages));
    p->audit.page.court = &p->court;
    TRY(JOB_OPEN(callback_job, &p->records, &p->callbacks, callbacks));
    TRY(JOB_OPEN(filing_upkeep_job, &p->records, &p->upkeep_job, &p->court));
    if (!court_filing_rules_are_for_sandbox(&p->court)) return GZ_OK;
    return JOB_OPEN(sandbox_job, &p->records, &p->sandbox, &p->court);
}

/* Connects to the courts' case system, which is optional. */
static enum gz_err connect_to_court_case_system(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf why = {0};
    const char                *url = config_text(p->config, "case_system_url");
    if (url[0] == 0) return GZ_OK;
    TRY(process_say("court", "办案系统 (case_system)",
                    case_system_load_config(url, config_text(p->config, "case_system"),
                                            config_text(p->config, "case_system_key"), p->rules,
                                            &p->cases, &why),
                    &why));
    p->court.sends_files = json_object_get(p->cases.mapping, "file_path") != NULL;
    return JOB_OPEN(case_system_job, &p->records, &p->case_system_sync, &p->court, &p->cases);
}

static void wake_case_system_sync_job(void *ctx)
{
    job_wake(((struct court_platform_process *)ctx)->case_system_sync);
}

static const char *get_chain_upload_job_state_name(void *ctx)
{
    return publish_state_name(publish_job_state(((struct court_platform_process *)ctx)->publisher));
}

static bool is_database_behind_chain_log(void *ctx)
{
    return publish_job_state(((struct court_platform_process *)ctx)->publisher) == PUBLISH_SET_BACK;
}

static void resume_sending_records_to_chain(void *ctx)
{
    publish_job_resume(((struct court_platform_process *)ctx)->publisher);
}

/* Handles a backup command from the local socket. `desk` points to the member of that name in
 * struct court_platform_process. */
static enum gz_err handle_backup_command(void *desk, const struct http_request *r,
                                         struct http_reply *reply)
{
    const struct court_platform_process *p =
        (void *)((char *)desk - offsetof(struct court_platform_process, desk));
    return backup_handle_request(p->backup.desk, AT_COURT_SOCKET, r, reply);
}

static struct bytes court_name_for_unit_code(void *ctx, struct bytes unit_code)
{
    const struct court_platform_process *p = ctx;
    const struct court_filing_rules     *rules =
        court_rules_in_force_on(p->rules, date_in_beijing(clock_now()));
    struct filing_rules_court row;
    return filing_rules_find_court(rules, unit_code, &row) ? row.name : BYTES_LIT(COURT_HOUSE);
}

static enum gz_err handle_accounts_command(void *, const struct http_request *r,
                                           struct http_reply *out)
{
    return accounts_handle_import_command(NULL, r, out);
}

static enum gz_err handle_court_audit_log_command(void *desk, const struct http_request *r,
                                                  struct http_reply *reply)
{
    struct court_platform_process *p =
        (void *)((char *)desk - offsetof(struct court_platform_process, desk));
    return audit_handle_control_request(&p->audit.page, AT_COURT_SOCKET, r, reply);
}

static enum gz_err open_local_command_socket(struct court_platform_process *p)
{
    static const struct http_route routes[] = {
        {"GET", "/control/status", alarm_handle_status_request, 0},
        {"GET", "/control/alarms", alarm_handle_control_request, 0},
        {"POST", "/control/alarms", alarm_handle_control_request, ALARM_REQUEST_MAX},
        {"GET", "/control/events", case_system_handle_events_command, 0},
        {"POST", "/control/events", case_system_handle_events_command, COURT_DESK_BODY_MAX},
        {"POST", "/control/log", handle_court_audit_log_command, 0},
        {"GET", "/control/progress", handle_backup_command, 0},
        {"POST", "/control/accounts", handle_accounts_command, ACCOUNTS_COMMAND_MAX},
        {"POST", "/control/backup", handle_backup_command, BACKUP_BODY_MAX},
        {"POST", "/control/backup/check", handle_backup_command, BACKUP_BODY_MAX},
        {"POST", "/control/import", chain_import_handle_command, COURT_DESK_BODY_MAX},
        {"POST", "/control/court", court_staff_handle_command, COURT_DESK_BODY_MAX}};
    DEFER(buf_fini) struct buf none = {0};
    p->desk =
        (struct court_staff_api_context){.court = &p->court,
                                         .ctx = p,
                                         .on_case_system_work = wake_case_system_sync_job,
                                         .publish_state = get_chain_upload_job_state_name,
                                         .needs_chain_import = is_database_behind_chain_log,
                                         .on_chain_imported = resume_sending_records_to_chain};
    (void)pthread_mutex_init(&p->desk.action_lock, NULL);
    (void)pthread_mutex_init(&p->desk.sign_in_lock, NULL);
    p->commands = (struct command_auth_middleware){.listener = AT_COURT_SOCKET,
                                                   .pool = p->records.pool,
                                                   .organisation = {p, court_name_for_unit_code}};
    const struct http_options o = {.socket_path = config_text(p->config, "socket"),
                                   .threads = DESK_THREADS,
                                   .ctx = &p->desk,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    return process_say("court", "本机套接字不可用 (socket)",
                       command_auth_open_server(&p->commands, &o, &p->socket), &none);
}

static enum gz_err open_filing_api_listener(struct court_platform_process *p)
{
    const struct filing_api_options site = {
        .court = &p->court,
        .filers = {p->admissions_n, p->admissions},
        .sign_in_ticket_requesters = {p->identity_keys.n, p->identity_keys.public_keys},
        .defendant_pages_url = config_text(p->config, "party_url"),
        .base_url = config_text(p->config, "base_url"),
        .gateway_header = config_text(p->config, "gateway_header")};
    TRY(filing_api_state_new(&site, &p->site));
    const struct http_options o = {.address = config_text(p->config, "listen_address"),
                                   .port = (uint16_t)config_integer(p->config, "listen_port"),
                                   .threads = COURT_THREADS,
                                   .allow_other =
                                       process_is_set(p->config, "test_allow_other_address"),
                                   .no_store = true,
                                   .ctx = p->site,
                                   .routes = court_http_routes,
                                   .routes_n = court_http_routes_n,
                                   .uploads = court_http_uploads,
                                   .uploads_n = court_http_uploads_n,
                                   .write_refusal = filing_api_write_refusal_body};
    const enum gz_err         e = http_server_open(&o, &p->server);
    if (e != GZ_OK) process_say_not_listening("court", &o, e);
    return e;
}

/* Opens the web UI, if a port is configured for it. */
static enum gz_err open_court_web_ui(struct court_platform_process *p)
{
    static const struct page_entry entries[] = {
        {"/", "/court.html"}, {"/verify", "/open.html"}, {"/chain", "/open.html"}};
    p->pages.entries = (struct page_entries){COUNT_OF(entries), entries};
    p->pages.staff.house = (struct page_house){p, court_name_for_unit_code};
    pages_add(&p->pages, &p->desk, court_page_routes, court_page_routes_n);
    pages_add(&p->pages, &p->desk, mediation_page_routes, mediation_page_routes_n);
    pages_add(&p->pages, &p->desk, operative_part_page_routes, operative_part_page_routes_n);
    pages_add(&p->pages, &p->desk, judgment_page_routes, judgment_page_routes_n);
    pages_add(&p->pages, &p->desk, file_list_page_routes, file_list_page_routes_n);
    pages_add(&p->pages, &p->desk, case_system_page_routes, case_system_page_routes_n);
    pages_add(&p->pages, &p->desk, court_import_pages, court_import_pages_n);
    pages_add(&p->pages, &p->desk, sitting_page_routes, sitting_page_routes_n);
    pages_add_upload_endpoint(&p->pages, &p->desk, &court_page_ruling);
    pages_add_upload_endpoint(&p->pages, &p->desk, &court_page_notice);
    struct filing_rules_court        head = {.name = BYTES_LIT("法院受理平台")};
    const struct court_filing_rules *rules =
        court_rules_in_force_on(p->rules, date_in_beijing(clock_now()));
    (void)filing_rules_find_high_court(rules, &head);
    const struct pages_owner owner = {.process = "court",
                                      .cookie = "court_session",
                                      .door = AT_COURT_PAGES,
                                      .bank = &p->records,
                                      .name = head.name};
    p->pages.public.directory = p->directory;
    p->parties.listener.public_pages = &p->pages.public;
    if (config_integer(p->config, "pages_port") == 0 &&
        config_integer(p->config, "party_port") != 0)
        TRY(public_pages_api_init(&p->pages.public, &p->records, head.name,
                                  config_text(p->config, "folder")));
    return pages_start_web_server(&p->pages, &owner, p->config);
}

static enum gz_err read_filer_and_identity_service_keys(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf why = {0};
    free(p->admissions);
    TRY(process_say("court", "准入名单 (filers)",
                    court_read_admitted_filers(p->config, &p->admissions, &p->admissions_n, &why),
                    &why));
    const struct config_error defect =
        court_read_defendant_portal_settings(p->config, &p->identity_keys);
    if (defect.setting == NULL) return GZ_OK;
    TRY(buf_add_all(&why, defect.setting, ": ", defect.message, "\n"));
    return process_say("court", "当事人网页的配置有误", GZ_MALFORMED, &why);
}

static enum gz_err start_court_platform(struct court_platform_process *p)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(process_refuse_copy_beside_original("court", p->config));
    TRY(process_say("court", "主备部署", pair_check_config(p->config, &why), &why));
    TRY(process_read_genesis(config_text(p->config, "genesis"), &p->genesis));
    TRY(open_platform_private_keys(p));
    TRY(device_keys_await("court", p->config));
    TRY(read_filer_and_identity_service_keys(p));
    TRY(process_say("court", "消息提醒不可用 (mail_url, chat_url_file)",
                    reminder_channels_read_config(p->config, &p->channels, &why), &why));
    p->directory = court_member_names_and_verify_url_json(p->config);
    TRY(process_say("court", "受理规则不可用 (policies)",
                    court_rules_open(config_text(p->config, "policies"), &p->rules, &why), &why));
    TRY(process_say("court", "存证类别", catalog_open_built_in(&p->catalog, &why), &why));
    scanned_decision_set_models(config_text(p->config, "recognition"));
    /* Load the labels of the record kinds before any thread starts. */
    (void)kind_label(BYTES_LIT(""));
    TRY(path_join(config_text(p->config, "folder"), "parts", p->parts, sizeof p->parts));
    TRY(process_say("court", "数据目录 (folder)", folder_make(p->parts, FOLDER_MODE), &why));
    if (pair_is_configured(p->config)) {
        TRY(open_chain_mirror(
            p)); /* A standby keeps its copy of the chain current while it waits. */
        TRY(pair_await_lease("court", p->config, &p->pair));
        TRY(read_filer_and_identity_service_keys(p));
    }
    TRY(expiry_watch_open_for_filer_keys(
        p->config, (struct admitted_filer_keys){p->admissions_n, p->admissions}, &p->expiries));
    TRY(open_database_and_encrypted_file_stores(p));
    TRY(reference_file_watch(p->config, p->pool, &p->reference_watch));
    TRY(process_say("court", "实名管理 (people)",
                    process_people_open(p->config, p->pool, p->vaults[SIDE_IDENTITY]), &why));
    TRY(lock_chain_submission_file(p));
    TRY(journal_watch_start(&p->journal, "court", p->vaults, NULL));
    if (p->pair == NULL) TRY(open_chain_mirror(p));
    TRY(init_court_context(p));
    TRY(process_say("court", "保险库清理失败 (sweeping the vault)",
                    remove_orphaned_encrypted_files(p), &why));
    TRY(court_platform_alarms_open(p->config, &p->court, &p->alarms));
    TRY(start_platform_background_jobs(p));
    TRY(connect_to_court_case_system(p));
    TRY(JOB_OPEN(file_list_job, &p->records, &p->file_lister, &p->court));
    TRY(JOB_OPEN(case_upload_job, &p->records, &p->case_uploader, &p->court, &p->cases));
    TRY(process_backup_open(&p->backup, BACKUP_COURT, p->config, &p->genesis, &p->records));
    TRY(open_local_command_socket(p));
    TRY(open_filing_api_listener(p));
    TRY(open_court_web_ui(p));
    TRY(defendant_listener_open(&p->parties, &p->court, p->pages.staff.house, p->config));
    return p->is_behind
               ? GZ_OK
               : JOB_OPEN(sweep_job, &p->records, &p->sweeping, upload_uses_encrypted_file);
}

int command_court_process(int argc, char **argv)
{
    struct process_command command = {"court", usage, court_config, 0};
    DEFER(court_platform_process_fini) struct court_platform_process p = {0};
    command.rows_n = court_config_n;
    const int status = process_configure(&command, argc, argv, &p.config);
    if (status != PROCESS_GO_ON) return status;
    process_begin();
    if (start_court_platform(&p) != GZ_OK)
        return pair_was_stopped(p.pair) ? STATUS_OK : PROCESS_FAILED;
    pair_begin_serving(p.pair);
    log_line(LOG_INFO, "court", "running origin=%s genesis=%s port=%u", p.genesis.origin,
             p.genesis.hash, http_server_port(p.server));
    log_line(LOG_INFO, "court", "ending signal=%d", process_serve_store(p.pool));
    return STATUS_OK;
}
