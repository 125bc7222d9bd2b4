/* Which version of a suit the court has, and which versions have left the program on paper. */
#pragma once
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/time.h"

#define SUIT_VERSION_UNKNOWN "无法确定提交法院的是哪一版起诉状：请先在案件页确认"

/* The version of a suit that its court has. The struct points into itself, so do not copy it. */
struct filed_version {
    /* The suit itself if no court has it, or if the court's version is the current one or is not
     * kept. Otherwise the earlier version. */
    struct loaded_suit *suit;
    /* Staff have handed the suit in, and `suit` may be a later draft. */
    bool                is_unknown;
    struct suit         row;
    struct loaded_suit  earlier;
};
void        filed_version_fini(struct filed_version *v); /* Use with DEFER. */
enum gz_err suit_versions_open_filed(struct loaded_suit *s, struct filed_version *out);

/* Reads the version that a download gives: the one that the court has, or else the current one. An
 * approved supplement that is still to be handed in is given too. GZ_CONFLICT, with the reason in
 * *why: it is unknown which version the court has. */
enum gz_err suit_versions_choose_download(struct db *db, const struct suit *s, struct suit *out,
                                          struct buf *why);
/* Keeps an approved version and remembers that it has left the program, so that staff can name it
 * as handed in. Does nothing for any other version. Call it outside a transaction. */
enum gz_err suit_versions_note_download(struct db *db, const struct suit *version, struct time now);
