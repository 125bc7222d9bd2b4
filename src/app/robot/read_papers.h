/* Identity cards, business licences and contracts that came with a round are read, and what stands
 * in them becomes cards like what stood on pages. */
#pragma once
#include "app/robot/result_cards.h"
#include "app/robot/robot_office.h"
#include "base/bytes.h"
#include "document/recognition/recognition.h"

/* The engine is opened when the first paper comes. */
struct paper_reader {
    const char         *engine, *rules; /* as the configuration names them; "": the program's own */
    struct recognition *r;              /* NULL: not open */
    bool                is_missing;     /* it did not open, which the log says once */
};
void paper_reader_close(struct paper_reader *r); /* also while there is nothing to read */

/* The round whose papers are read. Borrowed. */
struct round_papers {
    struct paper_reader       *reader;
    const struct robot_office *office;
    struct bytes               contract_no;
    const struct cards        *cards;
    json_t                    *readings; /* {sm3: recognition.h} of files that no record has */
};
/* Outside of the key gate. file: its row in collected.h; page is the name by which the archive
 * calls it. Papers of other kinds give nothing, and neither does one that cannot be read, or whose
 * content a suit does not need. */
enum gz_err collected_paper_read(const struct round_papers *r, const json_t *file,
                                 struct bytes content);
