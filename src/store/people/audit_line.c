#include "store/people/audit_line.h"

#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/db/schema.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

/* Converts a column to a hash. A value of the wrong length gives zeros, so that a damaged audit log
 * line does not block new actions. */
static struct hash hash_from_column(struct bytes column)
{
    struct hash hash = {0};
    if (column.n == HASH_SIZE) memcpy(hash.b, column.p, HASH_SIZE);
    return hash;
}

enum gz_err audit_log_head_get(struct db *db, struct audit_chain_head *out)
{
    *out = (struct audit_chain_head){0};
    DB_QUERY(q, db, "SELECT id, hash FROM audit_line ORDER BY id DESC LIMIT 1");
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK)
        *out = (struct audit_chain_head){column_i64(&q, 0), hash_from_column(column_bytes(&q, 1))};
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err audit_line_get_hash(struct db *db, int64_t line_number, struct hash *out)
{
    DB_FIRST_ROW(q, db, "SELECT hash FROM audit_line WHERE id = ?", line_number);
    *out = hash_from_column(column_bytes(&q, 0));
    return GZ_OK;
}

struct audit_search_columns {
    int64_t      day;
    struct bytes actor, act, subject;
};

static struct audit_search_columns extract_audit_search_columns(const json_t *line)
{
    struct time at;
    const bool  has_time = time_decode(json_member_bytes(line, "at"), &at) == GZ_OK;
    const char *subject = json_member_is(line, "loan", "") ? "thing" : "loan";
    return (struct audit_search_columns){.day = has_time ? date_to_days(date_in_beijing(at)) : 0,
                                         .actor = bytes_str(json_member_str(line, "by")),
                                         .act = bytes_str(json_member_str(line, "act")),
                                         .subject = bytes_str(json_member_str(line, subject))};
}

enum gz_err audit_line_append(struct db *db, const json_t *line,
                              struct audit_chain_head *chain_head)
{
    static const char sql[] = "INSERT INTO audit_line (id, hash, json, day, actor, act, subject)"
                              " VALUES (?, ?, ?, ?, ?, ?, ?)";
    DEFER(buf_fini) struct buf        text = {0};
    const struct audit_search_columns columns = extract_audit_search_columns(line);
    TRY(json_add_text(line, &text));
    *chain_head = audit_chain_append_line(*chain_head, buf_bytes(&text));
    return DB_RUN(db, sql, chain_head->lines_n, BLOB(BYTES_OF(chain_head->hash.b)),
                  buf_bytes(&text), columns.day, columns.actor, columns.act, columns.subject);
}

#define SELECT_LINES                                                                               \
    "SELECT l.id, l.hash, (SELECT p.hash FROM audit_line p WHERE p.id = l.id - 1), l.json,"        \
    " l.day, l.actor, l.act, l.subject FROM audit_line l WHERE "

/* One line of the audit log, copied from its database row and checked against the hash chain. */
struct loaded_audit_line {
    struct audit_line line;
    struct hash       hash, previous;
    struct buf        text, actor;
    json_t           *json;
};

static void loaded_audit_line_fini(struct loaded_audit_line *r)
{
    buf_fini(&r->text);
    buf_fini(&r->actor);
    json_decref(r->json);
}

static enum gz_err read_audit_line(const struct statement *q, struct loaded_audit_line *r)
{
    TRY(buf_add(&r->text, column_bytes(q, 3)));
    TRY(buf_add(&r->actor, column_bytes(q, 5)));
    const struct bytes text = buf_bytes(&r->text);
    r->json = json_parse(text);
    r->hash = hash_from_column(column_bytes(q, 1));
    r->previous = hash_from_column(column_bytes(q, 2));
    const struct audit_search_columns columns = extract_audit_search_columns(r->json);
    const bool                        is_intact =
        hash_eq(audit_chain_append_line((struct audit_chain_head){.hash = r->previous}, text).hash,
                r->hash) &&
        columns.day == column_i64(q, 4) && bytes_eq(columns.actor, column_bytes(q, 5)) &&
        bytes_eq(columns.act, column_bytes(q, 6)) && bytes_eq(columns.subject, column_bytes(q, 7));
    r->line = (struct audit_line){
        column_i64(q, 0), BYTES_OF(r->hash.b), BYTES_OF(r->previous.b), text,
        r->json,          is_intact,           column_i64(q, 4),        buf_bytes(&r->actor)};
    return GZ_OK;
}

static enum gz_err read_audit_line_by_number(struct db *db, int64_t line_number,
                                             struct loaded_audit_line *out)
{
    DB_FIRST_ROW(q, db, SELECT_LINES "l.id = ?", line_number);
    return read_audit_line(&q, out);
}

enum gz_err audit_line_visit_by_number(struct db *db, int64_t line_number, audit_line_visitor visit,
                                       void *ctx)
{
    DEFER(loaded_audit_line_fini) struct loaded_audit_line r = {0};
    TRY(read_audit_line_by_number(db, line_number, &r));
    return visit(ctx, &r.line);
}

enum gz_err audit_lines_visit_after(struct db *db, int64_t after_line, audit_line_visitor visit,
                                    void *ctx)
{
    DB_QUERY(q, db, SELECT_LINES "l.id > ? ORDER BY l.id LIMIT ?", after_line,
             AUDIT_LINES_PER_READ);
    DB_EACH_ROW(q) {
        DEFER(loaded_audit_line_fini) struct loaded_audit_line r = {0};
        TRY(read_audit_line(&q, &r));
        TRY(visit(ctx, &r.line));
    }
    return GZ_OK;
}

static enum gz_err verify_and_count_audit_line(void *ctx, const struct audit_line *line)
{
    int64_t *count = ctx;
    return ++*count == line->line_number && line->is_intact ? GZ_OK : GZ_CORRUPT;
}

enum gz_err audit_lines_verify(struct db *db)
{
    for (int64_t count = 0, after = -1; count > after;) {
        after = count;
        TRY(audit_lines_visit_after(db, after, verify_and_count_audit_line, &count));
    }
    return GZ_OK;
}

#define SELECT_PLACES "SELECT l.day, l.id FROM audit_line l WHERE "
#define NEWEST_FIRST                                                                               \
    "l.day >= ?1 AND l.day <= ?2 AND (l.day < ?2 OR l.id < ?3)"                                    \
    " ORDER BY l.day DESC, l.id DESC LIMIT ?4"

/* Chooses the SQL for a search of the audit log, so that a database index returns the lines already
 * sorted. A search for one subject, such as a loan, always uses the subject index, because each
 * subject has few lines. */
static const char *choose_audit_search_sql(const struct audit_query *query)
{
    if (query->subject.n > 0)
        return SELECT_PLACES "l.subject = ?5 AND (l.actor = ?6 OR ?6 = '')"
                             " AND (l.act = ?7 OR ?7 = '') AND " NEWEST_FIRST;
    if (query->actor.n > 0 && query->action.n > 0)
        return SELECT_PLACES "l.actor = ?5 AND l.act = ?6 AND " NEWEST_FIRST;
    if (query->actor.n > 0) return SELECT_PLACES "l.actor = ?5 AND " NEWEST_FIRST;
    if (query->action.n > 0) return SELECT_PLACES "l.act = ?5 AND " NEWEST_FIRST;
    return SELECT_PLACES NEWEST_FIRST;
}

static enum gz_err read_day_of_audit_line(struct db *db, int64_t line_number, int64_t *day)
{
    return DB_VALUE(day, db, "SELECT l.day FROM audit_line l WHERE l.id = ?", line_number);
}

enum gz_err audit_find_line_positions(struct db *db, const struct audit_query *query,
                                      struct buf *positions)
{
    DEFER(statement_end) struct statement q = {0};
    const struct bytes                    texts[] = {query->subject, query->actor, query->action};
    int64_t                               last_day = query->last_day;
    if (query->before_line > 0) TRY(read_day_of_audit_line(db, query->before_line, &last_day));
    TRY(statement_read(db, choose_audit_search_sql(query), &q));
    DB_BIND(&q, query->first_day, last_day, query->before_line > 0 ? query->before_line : INT64_MAX,
            query->limit);
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (texts[i].n > 0 || query->subject.n > 0) bind_text(&q, texts[i]);
    DB_EACH_ROW(q) {
        const struct audit_line_position place = {column_i64(&q, 0), column_i64(&q, 1)};
        TRY(buf_add(positions, (struct bytes){(const uint8_t *)&place, sizeof place}));
    }
    return GZ_OK;
}

enum gz_err audit_lines_find(struct db *db, const struct audit_query *query,
                             audit_line_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf found = {0};
    TRY(audit_find_line_positions(db, query, &found));
    const struct audit_line_position *places = (const void *)found.p;
    for (size_t i = 0; i < found.n / sizeof *places; i++)
        TRY(audit_line_visit_by_number(db, places[i].line_number, visit, ctx));
    return GZ_OK;
}

struct logged_action_key audit_line_get_action(const json_t *line)
{
    const char *route = json_member_str(line, "route"), *act = json_member_str(line, "act");
    if (json_member_is(line, "door", AUDIT_ENDPOINT_DELIVERY))
        return (struct logged_action_key){AUDIT_ENDPOINT_DELIVERY, "", ""};
    if (route[0] != 0)
        return (struct logged_action_key){route, json_member_str(line, "event"),
                                          json_member_str(line, "detail")};
    /* An audit line that summarises anonymous users' repeated refusals may cover several different
     * actions, so no single action is reported. */
    if (json_member_is(line, "result", AUDIT_REPEATED) && json_member_is(line, "by", ""))
        return (struct logged_action_key){AUDIT_REPEATED, "", ""};
    /* The command `guzheng account` writes its subcommand into the audit line's "reason" field. */
    const bool has_verb = strcmp(act, "account.change") == 0;
    return (struct logged_action_key){act, has_verb ? json_member_str(line, "reason") : "", ""};
}

enum gz_err list_ids_of_records_anchoring_audit_log(struct db *db, struct buf *ids)
{
    static const char sql[] =
        "SELECT id FROM record WHERE source = 'guzheng' AND number > '" AUDIT_HEAD_NUMBER "'"
        " AND number < '" AUDIT_HEAD_NUMBER "a' AND kind = 'audit.head' ORDER BY number";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read_long(db, sql, &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        const int64_t id = column_i64(&q, 0);
        TRY(buf_add(ids, (struct bytes){(const uint8_t *)&id, sizeof id}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

#define HANDLE_OF(matter) "SELECT m.handle FROM matter m WHERE m.id = " LOAN_OF(matter)
#define MATTER_OF_NUMBER                                                                           \
    "coalesce((SELECT h.id FROM matter h WHERE h.handle = ?1),"                                    \
    " (SELECT s.matter_id FROM suit s WHERE s.reference = ?1),"                                    \
    " (SELECT f.matter_id FROM filing f WHERE f.reference = ?1),"                                  \
    " (SELECT c.matter_id FROM procedure_case c WHERE c.number = ?1),"                             \
    " (SELECT r.matter_id FROM record r WHERE r.uuid = ?1))"

enum gz_err audit_find_loan_public_id(struct db *db, int64_t matter_id, struct bytes reference,
                                      char *out, size_t size)
{
    DEFER(statement_end) struct statement q = {0};
    out[0] = 0;
    if (db->schema != &schema_bank || (matter_id == 0 && reference.n == 0)) return GZ_OK;
    TRY(statement_read(db, matter_id != 0 ? HANDLE_OF("?1") : HANDLE_OF(MATTER_OF_NUMBER), &q));
    if (matter_id != 0) bind_i64(&q, matter_id);
    else bind_text(&q, reference);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_OK) return column_text(&q, 0, out, size);
    return e == GZ_MISSING ? GZ_OK : e;
}
