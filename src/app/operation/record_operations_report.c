#include "app/operation/record_operations_report.h"

#include "app/record/make_record.h"
#include "app/record/read_record_field.h"
#include "base/beijing.h"
#include "core/json.h"
#include "host/host.h"
#include "store/operation/public_statistics.h"

enum { REPORT_TEXTS = 4 };

struct report_field_values {
    struct buf          texts[REPORT_TEXTS];
    size_t              n;
    struct intake_value values[REPORT_TEXTS + 1];
};

static void report_field_values_fini(struct report_field_values *v)
{
    for (size_t i = 0; i < REPORT_TEXTS; i++) buf_fini(&v->texts[i]);
}

static enum gz_err set_report_field_value(const struct kind_field       *field,
                                          const struct operation_report *r,
                                          struct report_field_values    *out)
{
    char              at[TIME_TEXT_SIZE];
    const char *const texts[REPORT_TEXTS][2] = {
        {"type", r->type},
        {"about", r->subject},
        {"occurred_at", time_encode(r->occurred_at, BEIJING_MINUTES, at)},
        {"verdict", r->verdict}};
    for (size_t i = 0; i < REPORT_TEXTS; i++) {
        if (!bytes_eq(field->name, bytes_str(texts[i][0]))) continue;
        TRY(json_add_string(bytes_str(texts[i][1]), &out->texts[i]));
        out->values[out->n++] = (struct intake_value){field, .json = buf_bytes(&out->texts[i])};
        return GZ_OK;
    }
    if (!bytes_eq(field->name, BYTES_LIT("file/1"))) return field->required ? GZ_MALFORMED : GZ_OK;
    out->values[out->n++] =
        (struct intake_value){field, .file_name = BYTES_LIT("report.json"),
                              .media_type = "application/json", .original = r->content};
    return GZ_OK;
}

enum gz_err operation_report_record_on_chain(const struct bank *bank, struct db *db,
                                             const struct operation_report *r)
{
    DEFER(report_field_values_fini) struct report_field_values v = {0};
    const struct kind   *kind = catalog_kind(bank->catalog, BYTES_LIT("operation.report"));
    struct intake_answer answer;
    for (size_t i = 0; i < kind->fields_n; i++)
        TRY(set_report_field_value(&kind->fields[i], r, &v));
    const struct intake_item               item = {.source = BYTES_LIT("guzheng"),
                                                   .kind = kind,
                                                   .event_number = bytes_str(r->number),
                                                   .matter = BYTES_LIT("operation"),
                                                   .values_n = v.n,
                                                   .values = v.values};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_BEGIN(db);
    TRY(record_make(bank, db, &item, 0, clock_now(), &answer));
    return answer.result == INTAKE_ACCEPTED ? db_commit(db) : GZ_CONFLICT;
}

enum gz_err operation_report_read_newest(const struct bank *bank, struct db *db,
                                         const char                     *report_number_prefix,
                                         struct report_time_and_verdict *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DEFER(buf_fini) struct buf             at = {0}, verdict = {0}, extent = {0};
    int64_t                                id = 0;
    const enum gz_err e = stats_find_newest_report_by_id_prefix(db, report_number_prefix, &id);
    *out = (struct report_time_and_verdict){0};
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(record_read_field_value(bank, db, id, "occurred_at", &at));
    TRY(record_read_field_value(bank, db, id, "verdict", &verdict));
    TRY(record_read_field_value(bank, db, id, "extent", &extent));
    out->is_of_sample = bytes_eq(buf_bytes(&extent), BYTES_LIT("抽样"));
    if (verdict.n > 0 && verdict.n < sizeof out->verdict)
        memcpy(out->verdict, verdict.p, verdict.n);
    return time_decode(buf_bytes(&at), &out->at);
}
