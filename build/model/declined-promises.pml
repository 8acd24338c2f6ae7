/*
 * How a follower declines promises, within one term. The leader never learns of a commit here, so
 * its read index rests on its promises alone. Each name in an #if is a weakening.
 */

#define COUNT 5
#define COVERED 1 /* The only invariant: the leader keeps every promise that the follower has used. */

/* One connection. A restart of the follower loses what is in it. */
chan promises = [COUNT] of { byte };

/* The leader. Sets of promises have one bit for each index. */
byte next = 1;
byte kept;

/* The follower's process, as in HeldPromise. */
byte newest, firstUnused, acknowledged, declinedFirst, declinedLast;

/* One reported range, which the leader can receive at any later time, and repeatedly. */
byte reportedFirst, reportedLast;

/* The promises that any process of the follower has used. */
byte used;

#define Range(first, last) ((1 << (last) + 1) - (1 << (first)))
#define IsDeclined(i) (declinedFirst <= i && i <= declinedLast)

#if USE_DECLINED
#define MayUse (firstUnused != 0 && acknowledged >= newest)
#else
#define MayUse (firstUnused != 0 && acknowledged >= newest && !IsDeclined(newest))
#endif

active proctype Steps() {
  byte i;
  do
  :: atomic { next <= COUNT -> printf("the leader promises %d\n", next); kept = kept | 1 << next; promises ! next; next++ }
  :: atomic { promises ? i -> printf("promise %d is lost\n", i); i = 0 }
  :: atomic {
      promises ? i ->
      printf("the follower receives promise %d\n", i);
      firstUnused = (firstUnused == 0 -> i : firstUnused);
      newest = i;
      i = 0
    }
  :: atomic {
      acknowledged < COUNT ->
      acknowledged++;
      printf("the follower acknowledges %d\n", acknowledged);
      if
      :: declinedLast != 0 && acknowledged >= declinedLast ->
        firstUnused = (IsDeclined(newest) -> 0 : firstUnused);
        declinedFirst = 0;
        declinedLast = 0
      :: else
      fi
    }
  :: atomic { MayUse -> printf("the follower uses promise %d\n", newest); used = used | 1 << newest; firstUnused = 0 }
  :: atomic {
      firstUnused != 0 ->
#if DECLINE_ALL_EARLIER
      declinedFirst = 1;
#else
      declinedFirst = firstUnused;
#endif
      declinedLast = newest;
      printf("the follower declines %d to %d\n", declinedFirst, declinedLast)
    }
  :: atomic { declinedLast != 0 -> reportedFirst = declinedFirst; reportedLast = declinedLast }
  :: atomic {
      reportedLast != 0 ->
      printf("the leader drops %d to %d\n", reportedFirst, reportedLast);
      kept = kept & ~Range(reportedFirst, reportedLast)
    }
  :: atomic {
      printf("the follower restarts\n");
      do
      :: nempty(promises) -> promises ? _
      :: empty(promises) -> break
      od;
      newest = 0; firstUnused = 0; acknowledged = 0; declinedFirst = 0; declinedLast = 0
    }
  :: assert((used & ~kept) == 0)
  od
}
