#include "api/litigation/lists/filed_suit_list_json.h"

#include "api/litigation/lists/filing_batch_totals.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct filed_suit_list_writer {
    const struct list_cache_cursor *cursor;
    struct buf                     *out;
    size_t                          written;
    json_t                         *removed_references;
    struct filing_batch_totals_list batches;
};
static void filed_suit_list_writer_fini(struct filed_suit_list_writer *x)
{
    json_decref(x->removed_references);
    filing_batches_fini(&x->batches);
}

static enum gz_err write_filed_suit_row(void *ctx, const struct cached_suit *s)
{
    struct filed_suit_list_writer *x = ctx;
    if (s->derived.route == SUIT_ROUTE_ONLINE) TRY(filing_batch_totals_add_suit(&x->batches, s));
    if (s->last_change_count <= x->cursor->last_seen_change) return GZ_OK;
    if (s->filings_row_json != NULL)
        return buf_add_all(x->out, x->written++ == 0 ? "{" : ",{", s->filings_row_json, s->progress,
                           "}");
    return json_append(x->removed_references, json_string(s->metadata.reference));
}

enum gz_err filed_suit_list_write_json(struct suit_list_cache          *b,
                                       const struct permission_request *who, struct date today,
                                       bool is_by_hand, struct list_cache_cursor *cursor,
                                       struct buf *out)
{
    DEFER(filed_suit_list_writer_fini) struct filed_suit_list_writer x = {
        .cursor = cursor, .out = out, .removed_references = json_array()};
    const size_t before = out->n;
    TRY(buf_add_str(out, "{\"cases\":["));
    TRY(suit_list_cache_for_each_suit(b, who, cursor, write_filed_suit_row, &x));
    if (cursor->last_seen_change != 0 && x.written == 0 &&
        json_array_size(x.removed_references) == 0) {
        out->n = before;
        return GZ_OK;
    }
    DEFER(json_unref) json_t *rest =
        json_pack("{s:b, s:o, s:o, s:O*}", "is_by_hand", is_by_hand, "batches",
                  filing_batches_json(&x.batches), "new_batch",
                  filing_batches_suggest_name(&x.batches, today), "gone",
                  cursor->last_seen_change == 0 ? NULL : x.removed_references);
    DEFER(json_text_wipe_and_free) char *text = json_dump_without_braces(rest);
    return text == NULL ? GZ_MEMORY : buf_add_all(out, "],", text, "}");
}
