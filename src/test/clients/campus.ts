// The campus app in TypeScript, on types that are generated from the OpenAPI document. Usage: node campus.js SERVER
import createClient from 'openapi-fetch';
import type { components, paths } from './api.js';

declare const process: { argv: string[] };

type Change = components['schemas']['SeatsChange'];

const api = createClient<paths>({ baseUrl: process.argv[2] });

function expect(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(what);
  }
  console.log(`TypeScript: ${what}`);
}

async function signIn(): Promise<void> {
  const { data, error } = await api.POST('/v1/sessions', {
    body: { student_id: 'S2021001', password: 'password123' },
  });
  if (error) {
    throw new Error(error.detail);
  }
  const { token } = data;
  api.use({ onRequest: ({ request }) => request.headers.set('Authorization', `Bearer ${token}`) });
  expect(data.user?.name === 'Alice Johnson', 'signed in');
}

/** The changes of a branch's seats, as they come. */
async function* watch(branch: string): AsyncGenerator<Change> {
  const { data } = await api.GET('/v1/branches/{branch}/live', { params: { path: { branch } }, parseAs: 'stream' });
  let text = '';
  for await (const piece of data!.pipeThrough(new TextDecoderStream())) {
    text += piece;
    const events = text.split('\n\n');
    text = events.pop()!;
    for (const event of events) {
      const line = event.split('\n').find((each) => each.startsWith('data: '));
      if (line) {
        yield JSON.parse(line.slice('data: '.length));
      }
    }
  }
}

await signIn();
const { data: free } = await api.GET('/v1/branches/{branch}/seats', {
  params: { path: { branch: '-' }, query: { available_only: true, features: ['power'] } },
});
const seat = free!.seats[0];
const changes = watch(seat.branch);
const first: Change = (await changes.next()).value;
expect(first.complete && first.seats.some((each) => each.id === seat.id), 'live seats: all of them first');

const now = Date.now();
const wish = {
  seat_id: seat.id,
  start_time: new Date(now).toISOString(),
  end_time: new Date(now + 3_600_000).toISOString(),
};
const reserve = () =>
  api.POST('/v1/reservations', { params: { header: { 'Idempotency-Key': crypto.randomUUID() } }, body: wish });
const { data: reservation } = await reserve();
expect(reservation?.status === 'CONFIRMED' && reservation.seat_id === seat.id, 'reserved');

const next: Change = (await changes.next()).value;
expect(next.seats.some((each) => each.id === seat.id && each.taken.length > 0), 'live seats: the seat is taken');

const { error: refusal, response } = await reserve();
expect(response.status === 409 && refusal?.reason === 'SEAT_TAKEN', `refused: ${refusal?.detail}`);

const { data: cancelled } = await api.POST('/v1/reservations/{reservation_id}:cancel', {
  params: { path: { reservation_id: reservation!.id } },
  body: {},
});
expect(cancelled?.status === 'CANCELLED', 'cancelled');
// @ts-expect-error The types allow later fields, but with this tsconfig.json a misspelled one is still an error.
void cancelled?.seat_di;
await changes.return(undefined);
