/* One act of mend_suit.h while it is carried out, and the pieces that its mending (mendings.h) is
 * made of. Refusals put their sentence into why. */
#pragma once
#include "app/evidence/enter_record.h"
#include "app/litigation/suit/mend_suit.h"
#include "app/litigation/suit/mended_suit.h"

enum {
    MEND_ITEMS_MAX = 40 /* of one list, well within what a suit takes */,
    MEND_REASON_SIZE = 512
};

struct mend {
    const struct litigation      *l;
    const struct mending_request *r;
    struct buf                   *why;
    struct mended_suit            m;
    struct mending_form           form;
    const struct party_fact      *fact;
    const json_t                 *party;  /* whom the body names; may be NULL */
    json_t                       *values; /* as they were read */
    json_t                       *mending, *steps;
};

/* How people will read it (mending_story.h). Its JSON is taken over. */
struct mending_told {
    const char *topic, *row;
    json_t     *name, *before, *after;
    json_t     *slot; /* NULL: it is about something new */
};

void          mend_fini(struct mend *x);
enum gz_err   mend_refuse(const struct mend *x, enum gz_err e, const char *words);
enum gz_err   mend_refuse_outdated(const struct mend *x);
enum gz_err   mend_refuse_same(const struct mend *x);
/* What was typed into a field, and what the body names beside; "": nothing. */
const char   *mend_typed(const struct mend *x, const char *key);
const char   *mend_named(const struct mend *x, const char *key);
/* "来自本人确认，原号码停机" */
const char   *mend_reason(const struct mend *x, char out[MEND_REASON_SIZE]);
/* The values of these keys, which NULL ends. */
json_t       *mend_typed_members(const struct mend *x, const char *const *keys);
enum gz_err   mend_tell(struct mend *x, struct mending_told t);
/* So that a page shows it beside that fact. party "": of the suit. */
enum gz_err   mend_place(const struct mend *x, const char *party, const char *member);
enum gz_err   mend_add_step(const struct mend *x, json_t *step);
/* Of x->party, else of the suit. value NULL: the member goes. */
enum gz_err   mend_set(const struct mend *x, const char *member, json_t *value);
/* verb: add, drop. */
enum gz_err   mend_list(const struct mend *x, const char *list, const char *verb, json_t *item);
json_t       *mend_slot_of_member(const struct mend *x, const char *member);
/* The one that has last added this item. NULL: settings have. */
const json_t *mend_origin_of_item(const struct mend *x, const json_t *item);
json_t       *mend_slot_of_item(const struct mend *x, const json_t *item);
/* The body's item, if the list still has it. */
enum gz_err   mend_find_item(const struct mend *x, const json_t *list, json_t **out);
enum gz_err   mend_check_room(const struct mend *x, const json_t *list);
struct record_entering mend_entering(const struct mend *x);
enum gz_err            mend_check_files(const struct mend *x);
/* Its title says what kind of paper it is, and names nobody. day "": today. */
enum gz_err            mend_fix_file(const struct mend *x, const char *kind, const char *day,
                                     struct bytes file, char id[ENTRY_ID_SIZE + 1]);
/* Each file becomes an item of evidence like this one: {"kind","about"?,"called"?,"proves"?}, which
 * is taken over. */
enum gz_err            mend_attach_files(const struct mend *x, json_t *like, const char *day);
/* Where files came with a form, that is a change even if its values are the same. */
json_t                *mend_shown_with_files(const struct mend *x, json_t *shown);
#define TYPED_MEMBERS(x, ...) mend_typed_members((x), (const char *const[]){__VA_ARGS__, NULL})
