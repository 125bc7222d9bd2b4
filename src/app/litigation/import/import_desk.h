/* The uploads that people are still working on, one for each account. A *draft* is one version of
 * an upload and its choices, with the survey and preview that a job makes for it. Drafts stay in
 * memory, so after a restart the files must be uploaded again. Thread-safe. */
#pragma once
#include "app/litigation/import/import_storage.h"

enum { IMPORT_DRAFT_KEPT_MS = 4 * 3600 * 1000 };

enum draft_stage {
    DRAFT_QUEUED,
    DRAFT_UNPACKING,
    DRAFT_READING,
    DRAFT_CHECKING,
    DRAFT_READY,
    DRAFT_FAILED
};
/* Small drafts have a job of their own, so that none waits for a month's file or 2,000 scans. */
enum draft_lane { LANE_OF_SMALL, LANE_OF_LARGE, DRAFT_LANES };
struct draft_order {
    int64_t                account_id;
    struct account         scope_of; /* whose access decides which items are allowed */
    struct case_import_row reviewed; /* a waiting import; its ID is 0 for an upload */
    json_t                *choices;  /* of an upload; borrowed */
    bool                   wants_preview;
};
struct import_draft {
    int64_t                  number; /* never repeats */
    struct draft_order       order;
    _Atomic enum draft_stage stage;
    struct import_progress   progress;
    _Atomic bool             is_submitted;

    /* These may be read only once the draft is ready or has failed. */
    const struct import_bundle *bundle;
    json_t                     *survey;
    struct import_preview       preview;
    struct buf                  why;

    /* The desk's own. */
    struct import_desk  *desk;
    struct import_draft *newer;
    struct draft_files  *files;
    enum draft_lane      lane;
    unsigned             holders;
    int64_t              used_ms;
    _Atomic size_t       preview_bytes;
};

enum gz_err           import_desk_new(struct import_desk **out);
void                  import_desk_free(struct import_desk **desk); /* after the jobs have stopped */
struct routine_shelf *import_desk_shelf(struct import_desk *desk);

/* Both replace the account's draft, and cancel the work on it. The first takes over *bundle, which
 * is empty for a review. The second keeps the files of `earlier`. GZ_BUSY comes with *why. */
enum gz_err import_desk_add(struct import_desk *desk, const struct draft_order *order,
                            struct import_bundle *bundle, struct buf *why);
enum gz_err import_desk_revise(struct import_draft *earlier, const struct draft_order *order,
                               struct buf *why);
/* The files of an upload's draft, at any stage. The first returns a new array of the paths that the
 * person chose. The second copies the files to *out, but not those of the path `removed`, nor of
 * the paths that `added` has. */
json_t     *import_desk_list_uploads(const struct import_draft *draft);
enum gz_err import_desk_copy_files(const struct import_draft *draft, const char *removed,
                                   const struct import_bundle *added, struct import_bundle *out,
                                   struct buf *why);
/* Returns the account's draft, or NULL. It stays valid until it is released. */
struct import_draft *import_desk_hold(struct import_desk *desk, int64_t account_id);
void                 import_desk_release(struct import_draft **draft); /* Use with DEFER. */
/* Takes a held draft off the desk. */
void                 import_desk_drop(struct import_draft *draft);

/* For a job: drops expired drafts, and holds the lane's oldest queued one, or returns NULL. */
struct import_draft *import_desk_hold_next(struct import_desk *desk, enum draft_lane lane);
void                 import_desk_work_on(struct import_draft *draft, struct litigation_pool *pool);
void                 import_desk_cancel_all(struct import_desk *desk);

/* For a command: holds a draft that is not on the desk, and takes over *bundle. */
enum gz_err import_desk_hold_own(struct import_desk *desk, const struct draft_order *order,
                                 struct import_bundle *bundle, struct import_draft **out);
/* Finishes such a draft, or fails with *why. Each lane reads one upload at a time, because that
 * takes much memory, so this waits for its turn. GZ_BUSY: too many are waiting already. */
enum gz_err import_desk_work_now(struct import_draft *draft, const struct litigation_context *l,
                                 struct buf *why);
