/* An enforcement that the court has terminated (终结执行) on a ground that the bank has not
 * recorded. Its event is that of a withdrawal, with this code. */
#pragma once

#define TERMINATED_LABEL "终结执行"
#define TERMINATED_CODE  "terminated"
