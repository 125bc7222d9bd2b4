#include "cli/robot/remember_court_website_draft.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/heap_cleanup.h"
#include "base/text.h"
#include "core/crypto/hash.h"
#include "host/file.h"
#include "host/json_ref.h"

enum { NOTE_MODE = 0600 };

/* Returns the values that identify a draft filing on a court's website: the website's URL, the
 * user, the defendants and the amount claimed. If the script's input `values` has no defendants,
 * the whole input is used in their place. */
static json_t *values_identifying_draft_filing(const json_t *account, const json_t *values)
{
    const json_t *suit = json_object_get(values, "申请");
    const json_t *defendants = json_object_get(suit, "被告名单");
    return json_pack("[O?, O?, O, O?]", json_object_get(account, "地址"),
                     json_object_get(account, "用户"), defendants == NULL ? values : defendants,
                     json_object_get(suit, "标的额"));
}

enum gz_err load_remembered_website_draft(struct remembered_website_draft_file *d,
                                          const char *folder, const json_t *account,
                                          const json_t *values, json_t **saved)
{
    DEFER(json_unref) json_t *identity = values_identifying_draft_filing(account, values);
    char                      digest[2 * HASH_SIZE + 1], name[sizeof digest + 16];
    char                     *text = json_dumps(identity, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    const struct hash h = hash_of(SUITE_GM, bytes_str(text));
    free(text);
    text_to_hex(BYTES_OF(h.b), digest);
    (void)snprintf(name, sizeof name, "draft-%.32s.json", digest);
    TRY(path_join(folder, name, d->path, sizeof d->path));
    json_t *draft = json_load_file(d->path, 0, NULL);
    *saved = draft == NULL ? NULL : json_pack("{s:o}", "draft", draft);
    return GZ_OK;
}

enum gz_err remember_website_draft_in_file(const struct remembered_website_draft_file *d,
                                           const json_t                               *saved)
{
    const json_t *draft = json_object_get(saved, "draft");
    if (draft == NULL) {
        (void)unlink(d->path);
        return GZ_OK;
    }
    DEFER(free_pointer_at) char *text = json_dumps(draft, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    return file_replace(d->path, bytes_str(text), NOTE_MODE);
}
