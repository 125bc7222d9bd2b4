#include "app/robot/gather_task_results.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/robot_collected_data.h"
#include "app/robot/borrower_search.h"
#include "app/robot/collected_data_pdf.h"
#include "app/robot/record_collected_data.h"
#include "app/robot/gather_screenshots_and_downloads.h"
#include "app/robot/queue_downloaded_scans.h"
#include "app/robot/robot_result_conversion.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/loan_and_suit_list_cache.h"

struct robot_results_merge_state {
    const struct robot_result_gathering_context *g;
    json_t                                      *collected;
    struct buf                                   contract_no;
};

static enum gz_err report_strangers(const struct values_read_from_pages_and_scans *c,
                                    const char                                    *system)
{
    DEFER(json_unref) json_t *page =
        json_pack("{s:s, s:s, s:s, s:i}", "system", system, "page", "", "at", "", "picture", 0);
    DEFER(json_unref) json_t *nothing = json_string("");
    return report_unconvertible_page_value(
        c, page, "按借款人查到的内容", nothing,
        "其证件号码、信用代码或合同编号与该笔贷款不符，或未能读取：请在该系统中核实");
}

/* Adds a robot task's outcome to the list "runs" of the collected data and, if the task succeeded,
 * adds the values that it read. */
static enum gz_err merge_task_result(void *ctx, const struct robot_task *t)
{
    struct robot_results_merge_state *x = ctx;
    const struct flow         *f = flow_library_find(x->g->task_context.scripts, t->script_name);
    DEFER(json_unref) json_t  *text = NULL;
    DEFER(buf_fini) struct buf system = {0};
    const struct values_read_from_pages_and_scans c = {
        flow_library_suit_term_translations(x->g->task_context.scripts),
        json_object_get(x->collected, "cards"), json_object_get(x->collected, "unknown")};
    TRY(robot_task_decrypt(&x->g->task_context, t, &text));
    const char *why = json_string_value(json_object_get(text, "why"));
    const char *number = json_string_value(json_object_get(text, "contract_no"));
    if (f != NULL) TRY(buf_add(&system, f->system));
    TRY(buf_add_byte(&system, 0));
    if (x->contract_no.n == 0 && number != NULL) TRY(buf_add_str(&x->contract_no, number));
    json_t *run = json_pack("{s:I, s:s, s:s%, s:s, s:s, s:s}", "task", (json_int_t)t->id, "flow",
                            t->script_name, "name", f == NULL ? "" : (const char *)f->name.p,
                            f == NULL ? (size_t)0 : f->name.n, "system", system.p, "state",
                            robot_task_state_name(t->state), "why",
                            why == NULL || t->state == ROBOT_DONE ? "" : why);
    TRY(json_append(json_object_get(x->collected, "runs"), run));
    if (t->state != ROBOT_DONE) return GZ_OK;
    if (borrower_search_drop_strangers(text)) TRY(report_strangers(&c, (const char *)system.p));
    return collected_data_add_task_result(&c, (const char *)system.p,
                                          json_object_get(text, "result"));
}

static json_t *new_collected_data_json(int64_t task_group_id, struct time now)
{
    char at[TIME_TEXT_SIZE];
    return json_pack("{s:I, s:s, s:s, s:[], s:[], s:[], s:[]}", "round", (json_int_t)task_group_id,
                     "at", time_encode(now, BEIJING_MINUTES, at), "record", "", "runs", "cards",
                     "unknown", "files");
}

/* Stores the merged results of one loan's robot tasks in one transaction: records them as evidence,
 * stores the collected data, queues the scans and deletes the downloads. */
static enum gz_err store_merged_task_results(const struct robot_result_gathering_context *g,
                                             const struct merged_task_results            *r,
                                             const struct buf                            *pdf,
                                             struct loan_data_collected_by_robots        *c,
                                             struct time                                  now)
{
    DB_BEGIN(g->task_context.db);
    TRY(collected_data_record_as_evidence(&g->task_context, r->contract_no, r->collected_data,
                                          buf_bytes(pdf), now));
    TRY(collected_data_encrypt(g->task_context.bank, g->task_context.db, r->collected_data, c));
    TRY(loan_data_collected_by_robots_set(g->task_context.db, c));
    TRY(queue_downloaded_scans(g, r, now));
    JSON_EACH(run, json_object_get(r->collected_data, "runs"))
        TRY(robot_files_remove_of_task(
            g->task_context.db, json_integer_value(json_object_get(run, "task")), ROBOT_DOWNLOAD));
    TRY(db_commit(g->task_context.db));
    g->on_recorded(g->ctx);
    return GZ_OK;
}

/* Closes a group of one loan's robot tasks that gave no results. The previously collected data
 * stays. */
static enum gz_err close_robot_tasks_that_gave_no_data(
    const struct robot_result_gathering_context *g, const struct loan_data_collected_by_robots *c)
{
    DB_BEGIN(g->task_context.db);
    TRY(loan_data_collected_by_robots_set(g->task_context.db, c));
    /* Drop the loan's cached overview, which still says that robots are collecting its data. */
    TRY(list_cache_invalidate_loan(g->task_context.db, c->matter_id));
    return db_commit(g->task_context.db);
}

static enum gz_err merge_and_store_task_results(const struct robot_result_gathering_context *g,
                                                struct loan_data_collected_by_robots        *c,
                                                struct time                                  now)
{
    DEFER(json_unref) json_t *collected = new_collected_data_json(c->task_group_id, now);
    DEFER(gathered_files_fini) struct gathered_files files = {0};
    DEFER(buf_fini) struct buf                       paper = {0};
    struct robot_results_merge_state                 x = {.g = g, .collected = collected};
    if (collected == NULL) return GZ_MEMORY;
    enum gz_err e =
        robot_task_list_of_group(g->task_context.db, c->task_group_id, merge_task_result, &x);
    struct merged_task_results r = {c->matter_id, buf_bytes(&x.contract_no), collected, NULL};
    if (e == GZ_OK) e = gather_screenshots_and_downloads(g, &r, &files);
    if (e == GZ_OK && json_array_size(json_object_get(collected, "cards")) == 0)
        e = close_robot_tasks_that_gave_no_data(g, c);
    else if (e == GZ_OK) {
        r.ocr_results = files.ocr_results;
        e = collected_data_render_pdf(g->fonts, collected, files.files, files.n, now, &paper);
        if (e == GZ_OK) e = store_merged_task_results(g, &r, &paper, c, now);
    }
    buf_fini(&x.contract_no);
    return e;
}

enum gz_err merge_robot_results_of_next_loan(const struct robot_result_gathering_context *g,
                                             struct time now, bool *found_loan)
{
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots c = {0};
    int64_t                                                                        ended_ms;
    *found_loan = false;
    enum gz_err e = next_loan_with_new_robot_results(g->task_context.db, &c, &ended_ms);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    c.results_until_ms = ended_ms;
    e = merge_and_store_task_results(g, &c, now);
    if (e == GZ_BUSY || e == GZ_MEMORY || e == GZ_IO) return e;
    if (e != GZ_OK) {
        /* The loan is destroyed or damaged. Mark its robot tasks as finished, so that they do not
         * hold up the results of other loans. */
        log_line(LOG_ERROR, "robot", "results of a round are of no use round=%lld error=%s",
                 (long long)c.task_group_id, err_name(e));
        TRY(close_robot_tasks_that_gave_no_data(g, &c));
    }
    *found_loan = true;
    return GZ_OK;
}
