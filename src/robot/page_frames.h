/* Runs the robot's actions in a browser window that has cross-origin frames. Typing and uploading
 * are allowed only at origins configured for the robot's account. Reading and clicking are also
 * allowed in a large frame that has not navigated to another origin.
 * Errors: GZ_IO if the browser does not answer, GZ_BUSY if a dialog blocks it, GZ_MISSING if the
 * window is gone, and otherwise GZ_MALFORMED. */
#pragma once
#include "robot/webdriver.h"

enum { PAGE_FRAMES_MAX = 8 /* The most frames that the robot uses in one window. */ };

/* The frames of one window that the robot may use. Initialise the struct with zeros. */
struct page_frames {
    json_t *origins; /* The web origins (scheme, host and port) that the robot's account lists. */
    json_t *frames;  /* Usable frames, parents first: [{"id","path","origin","parent"}]. */
    size_t  last_used_index; /* The index of the frame in which the page script last returned a
                                result. */
    /* The origin of a frame in which typing or uploading was just refused, because that origin is
     * not configured for the robot's account. NULL if there is none. */
    json_t *refused_origin;
    /* The page has a large frame that the robot cannot use, perhaps because it failed to load. */
    bool    has_unusable_frame;
};
void page_frames_fini(struct page_frames *f);

/* Rebuilds the list of frames that the robot may use, and keeps track of the frame that last
 * returned a result. `window` is the handle of the browser's active window. */
enum gz_err page_frames_rediscover(struct page_frames *f, struct webdriver *w, const char *window);
/* Forgets all frames, so that only the top frame is used. */
void        page_frames_clear(struct page_frames *f);
/* Returns the number of usable frames, which is 0 after page_frames_clear. */
size_t      page_frames_count(const struct page_frames *f);
/* Returns a frame's ID, for page_script_call. */
const char *page_frames_id_at(const struct page_frames *f, size_t index);
/* Returns true if all frames that the robot may use, and all web origins configured for its
 * account, are on this machine. */
bool        page_frames_are_all_on_loopback(const struct page_frames *f);

/* Returns true if the page script action continues the previous action and must run in the same
 * frame, such as reading a table's next page. The caller must then not rebuild the list of
 * frames. */
bool page_action_continues_in_same_frame(const struct page_frames *f, const char *action_name,
                                         const json_t *options);
/* Runs an action such as a click in one frame after another, ending with the top frame, until a
 * frame has the wanted element. Read-only checks run in all frames, and their answers are merged.
 * Does not wait. */
enum gz_err page_frames_run_action(struct page_frames *f, struct webdriver *w, const char *act,
                                   const json_t *options, json_t **answer);
/* Converts a point or box from the coordinates of the frame that the robot last used to those of
 * the browser window. Returns GZ_MISSING if another element covers that position. */
enum gz_err page_frames_to_window_coords(const struct page_frames *f, struct webdriver *w,
                                         json_t **point);
