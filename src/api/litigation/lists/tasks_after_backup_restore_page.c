#include "api/litigation/lists/tasks_after_backup_restore_page.h"

#include "api/litigation/filing_status_json.h"
#include "api/socket_command_helpers.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/suit/suit_access.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/data_gap_after_restore.h"

static enum gz_err count_filing_known_only_to_court(void                                    *ctx,
                                                    const struct filing_known_only_to_court *f)
{
    struct task_counts_after_backup_restore *w = ctx;
    if (w->court_only_filings++ == 0) w->filings_found_ms = f->found_ms;
    return GZ_OK;
}

enum gz_err count_tasks_after_backup_restore(const struct case_site *site, struct db *db,
                                             struct task_counts_after_backup_restore *out)
{
    *out = (struct task_counts_after_backup_restore){.needs_import = site->wants_import(site->ctx)};
    return filings_known_only_to_court_list_unresolved(db, count_filing_known_only_to_court, out);
}

/* --- listing what staff must resolve after a restore from a backup ---------------------------- */

static enum gz_err tasks_after_backup_restore_json(const struct case_site *site, struct db *db,
                                                   json_t **answer)
{
    DEFER(json_unref) json_t *found = NULL;
    DEFER(json_unref) json_t *import = NULL;
    uint64_t                  lost;
    int64_t                   since_ms;
    TRY(lost_time_sum(db, &lost, &since_ms));
    TRY(filings_known_only_to_court_json(db, &found));
    if (site->wants_import(site->ctx)) {
        DEFER(json_unref) json_t *status_query = json_object();
        const enum gz_err         e = site->import(site->ctx, status_query, &import);
        /* GZ_CONFLICT is no failure: it means that somebody else has just run the import. */
        if (e != GZ_CONFLICT) TRY(e);
    }
    *answer = json_pack("{s:O?, s:{s:I, s:I}, s:O}", "import", import, "lost", "items",
                        (json_int_t)lost, "since_ms", (json_int_t)since_ms, "found", found);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err get_tasks_after_backup_restore(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    struct litigation_pages_context                             *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    return tasks_after_backup_restore_json(p->site, l->db, answer);
}

/* --- importing missing data and resolving filings that only the court has --------------------- */

static enum gz_err post_import_data_lost_in_backup_restore(void *ctx, struct page_call *call,
                                                           json_t **answer)
{
    struct litigation_pages_context *p = ctx;
    DEFER(json_unref) json_t *order = json_pack("{s:s, s:b}", "by", call->who.name, "unnoted",
                                                json_member_bool(call->body, "unnoted"));
    if (order == NULL) return GZ_MEMORY;
    const enum gz_err e = p->site->import(p->site->ctx, order, answer);
    if (e == GZ_CONFLICT) (void)buf_add_str(&call->why, "已完成接管，正在存证：请刷新页面");
    return e;
}

static enum gz_err post_link_filing_to_loan(void *ctx, struct page_call *call, json_t **answer)
{
    struct litigation_pages_context *p = ctx;
    {
        DEFER(litigation_context_release) struct litigation_context *l = NULL;
        TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
        TRY(suit_access_check_contract(
            l, &call->permit, command_request_string_field(call->body, "contract_no"), &call->why));
        TRY(assign_court_only_filing_to_loan(
            l, &call->who, command_request_string_field(call->body, "reference"),
            command_request_string_field(call->body, "contract_no"), &call->why));
    }
    if (p->site->court != NULL) p->site->list_court(p->site->ctx);
    return get_tasks_after_backup_restore(ctx, call, answer);
}

static enum gz_err post_dismiss_filing_known_only_to_court(void *ctx, struct page_call *call,
                                                           json_t **answer)
{
    struct litigation_pages_context                             *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    TRY(dismiss_filing_known_only_to_court(
        l->db, &call->who, command_request_string_field(call->body, "reference"), &call->why));
    return tasks_after_backup_restore_json(p->site, l->db, answer);
}

const struct page_route restored_routes[] = {
    {"GET /api/restored", get_tasks_after_backup_restore},
    {"POST /api/restored/import", post_import_data_lost_in_backup_restore},
    {"POST /api/restored/take", post_link_filing_to_loan},
    {"POST /api/restored/done", post_dismiss_filing_known_only_to_court},
};
const size_t restored_routes_n = COUNT_OF(restored_routes);
