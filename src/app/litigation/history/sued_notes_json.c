#include "app/litigation/history/sued_notes_json.h"

#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/claim_input_json.h"
#include "litigation/json_calculation_in_growing_arena.h"

static enum gz_err decode_input(struct bytes text, struct json_input_errors *refusals, void *in)
{
    return claim_input_decode(text, refusals, in);
}

struct sued_notes sued_notes_decode(const json_t *suit, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const json_t                    *claim = json_object_get(suit, "claim");
    const json_t                    *numbered = json_object_get(suit, "notes");
    struct json_input_errors         refusals;
    struct claim_input               in;
    if (claim == NULL) return (struct sued_notes){0};
    DEFER(free_secret_text) char *text = json_dumps(claim, JSON_COMPACT);
    enum gz_err                   e = GZ_MEMORY;
    if (text != NULL)
        e = json_calculation_run_in_arena(decode_input, bytes_str(text), &memory, &refusals, &in);
    pool->has_failed |= e == GZ_MEMORY;
    if (e != GZ_OK) return (struct sued_notes){0};
    const struct sued_notes notes = sued_notes_of_claim(&in, pool);
    for (size_t i = 0; i < notes.n; i++)
        notes.all[i].number =
            pool_copy_string(pool, json_member_bytes(json_array_get(numbered, i), "no"));
    return notes;
}

json_t *sued_notes_encode(struct sued_notes notes)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(wiped_buf_fini) struct buf    text = {0};
    const struct claim_input            in = sued_notes_to_claim(notes, &pool);
    if (pool.has_failed || claim_input_encode(&in, &text) != GZ_OK) return NULL;
    json_t *numbered = json_array();
    POOL_EACH(note, notes) json_array_append_new(numbered, JSON_OBJECT_OF(PUT("no", note->number)));
    return JSON_OBJECT_OF(PUT("claim", json_parse(buf_bytes(&text))), PUT("notes", numbered));
}
