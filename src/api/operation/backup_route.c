#include "api/operation/backup_route.h"

#include "api/person_request.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/path_text.h"

json_t *backup_encode(const char *file, const struct backup_label *label,
                      const struct backup_sums *sums)
{
    char made[TIME_TEXT_SIZE], sum[2 * HASH_SIZE + 1], shown[BACKUP_PATH_SIZE];
    text_to_hex(BYTES_OF(sums->list.b), sum);
    return json_pack("{s:s, s:s, s:s, s:s, s:s, s:I, s:I, s:I, s:s, s:o*}", "file",
                     path_text(file, shown, sizeof shown), "role", backup_role_word(label->role),
                     "organisation", label->organisation, "genesis", label->genesis, "made_at",
                     time_encode(backup_made_at(label), BEIJING_MINUTES, made), "generation",
                     (json_int_t)label->generation, "files", (json_int_t)sums->files, "bytes",
                     (json_int_t)sums->bytes, "sum", sum, "needs_object_store",
                     sums->needs_store ? json_true() : NULL);
}

static enum gz_err take_path(const json_t *request, const char *name, const char **out)
{
    const json_t *member = json_object_get(request, name);
    *out = json_string_value(member);
    if (!json_is_object(request)) return GZ_MALFORMED;
    return member == NULL || (*out != NULL && (*out)[0] == '/') ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err answer_backup(struct backup_desk *desk, const json_t *request, json_t **answer,
                                 struct buf *why)
{
    struct backup_made made;
    const char        *folder;
    TRY(take_path(request, "to", &folder));
    TRY(backup_desk_make(desk, folder, &made, why));
    *answer = backup_encode(made.path, &made.label, &made.sums);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err answer_check(struct backup_desk *desk, const json_t *request, json_t **answer,
                                struct buf *why)
{
    struct backup_checked c;
    char                  file[BACKUP_PATH_SIZE];
    const char           *place;
    TRY(take_path(request, "of", &place));
    TRY(backup_desk_check(desk, place, file, &c, why));
    *answer = backup_encode(file, &c.label, &c.sums);
    json_t *found = json_pack("{s:I, s:I, s:I, s:I}", "records", (json_int_t)c.records, "originals",
                              (json_int_t)c.originals, "entries", (json_int_t)c.entries,
                              "certificates", (json_int_t)c.certificates);
    return json_object_update_new(*answer, found) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err backup_handle(struct backup_desk *desk, enum route_door door,
                          const struct http_request *r, struct http_reply *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *request = json_loadb((const char *)r->body.p, r->body.n, 0, NULL);
    DEFER(json_unref) json_t  *answer = NULL;
    struct routed              found;
    enum gz_err                e = GZ_OK;
    TRY(route_enter(door, r, ROLE_NOBODY, &found));
    /* Whoever waits for a large backup of a platform asks this to see that it gets on. */
    if (route_is(found.route, "GET /control/progress"))
        answer = json_pack("{s:I}", "steps", (json_int_t)progress_count());
    else if (route_is(found.route, "POST /control/backup/check"))
        e = answer_check(desk, request, &answer, &why);
    else if (route_is(found.route, "POST /control/backup"))
        e = answer_backup(desk, request, &answer, &why);
    else return GZ_MISSING;
    return request_answer(e, answer, &why, reply);
}
